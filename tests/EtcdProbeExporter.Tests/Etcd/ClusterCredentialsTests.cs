using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Etcd.Connection;
using EtcdProbeExporter.Tests.Settings;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>Tests credential rotation at run time. Invalid files must never replace valid credentials.</summary>
public sealed class ClusterCredentialsTests : IDisposable
{
    private readonly TestCertificates _authority = new();
    private readonly StringWriter _log = new();
    private readonly LineLoggerProvider _provider;
    private readonly string _cert;
    private readonly string _key;
    private readonly string _ca;
    private readonly string _password;

    public ClusterCredentialsTests()
    {
        _provider = new LineLoggerProvider(_log, new LogConfiguration(), TimeProvider.System);
        var pair = _authority.Sign("client");
        (_cert, _key, _ca) = (pair.CertFile, pair.KeyFile, _authority.CaFile);
        _password = Path.Combine(_authority.Folder, "password");
        File.WriteAllText(_password, "secret\n");
    }

    private string[] Lines => _log.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    [Fact]
    public void What_the_files_say_is_in_force()
    {
        var credentials = Open();

        credentials.Password().Should().Be("secret");
        credentials.Tls.Certificate.Should().NotBeNull();
        credentials.Objections.Should().BeEmpty();
        credentials.Refresh();
        credentials.Version.Should().Be(0, "nothing has changed");
        Lines.Should().BeEmpty();
    }

    [Fact]
    public void Renewed_files_come_into_force()
    {
        var credentials = Open();
        var renewed = _authority.Sign("renewed", notAfter: DateTimeOffset.UtcNow.AddDays(20));
        File.Copy(renewed.CertFile, _cert, overwrite: true);
        File.Copy(renewed.KeyFile, _key, overwrite: true);
        File.WriteAllText(_password, "next");
        credentials.Refresh();

        credentials.Tls.Certificate!.NotAfter.Should().BeAfter(DateTimeOffset.UtcNow.AddDays(15));
        credentials.Password().Should().Be("next");
        credentials.Version.Should().Be(2);
        credentials.Objections.Should().BeEmpty();
        _log.ToString().Should().NotContain("secret").And.NotContain("next\"").And.NotContain("PRIVATE KEY");
    }

    [Theory]
    [InlineData("password", "missing", "no such file")]
    [InlineData("password", "empty", "the file is empty")]
    [InlineData("password", "line break", "the file is empty")]
    [InlineData("password", "lines", "the file has more than one line")]
    [InlineData("password", "directory", "is a directory")]
    [InlineData("ca", "missing", "no such file")]
    [InlineData("ca", "empty", "no PEM certificate found")]
    [InlineData("ca", "half", "is truncated or corrupt")]
    [InlineData("ca", "bundle and a half", "is truncated or corrupt; parsed 1 of 2 certificates")]
    [InlineData("ca", "junk", "cannot parse a certificate")]
    [InlineData("cert", "missing", "no such file")]
    [InlineData("cert", "empty", "no PEM certificate found")]
    [InlineData("cert", "half", "is truncated or corrupt")]
    [InlineData("cert", "other", "the private key does not match the certificate")]
    [InlineData("key", "missing", "no such file")]
    [InlineData("key", "empty", "no PEM private key found")]
    [InlineData("key", "half", "is invalid or truncated")]
    [InlineData("key", "other", "the private key does not match the certificate")]
    [InlineData("key", "encrypted", "encrypted private keys are not supported")]
    public void What_cannot_be_used_changes_nothing_and_is_said_once_until_it_is_mended(string file, string fault, string objection)
    {
        var credentials = Open();
        var (tls, path) = (credentials.Tls, PathOf(file));
        var whole = File.ReadAllText(path);
        Spoil(file, fault);

        for (var i = 0; i < 3; i++)
        {
            credentials.Refresh();
            credentials.Password().Should().Be("secret");
        }

        credentials.Tls.Should().BeSameAs(tls);
        credentials.Version.Should().Be(0);
        credentials.Objections.Should().ContainSingle().Which.Should().Contain(objection).And.Contain(path).And.NotContain("secret");
        Lines.Should().ContainSingle().Which.Should().Contain("level=warn").And.Contain("keeping the previous credentials");

        if (Directory.Exists(path))
        {
            Directory.Delete(path);
        }

        File.WriteAllText(path, whole);
        credentials.Refresh();
        credentials.Objections.Should().BeEmpty();
        credentials.Tls.Should().BeSameAs(tls);
        Lines.Should().HaveCount(2).And.Subject.Last().Should().Contain("credential files are valid again");
    }

    /// <summary>check-config reports the same error and names the setting.</summary>
    [Theory]
    [InlineData("password", "empty", "the file is empty")]
    [InlineData("password", "lines", "the file has more than one line")]
    [InlineData("ca", "empty", "no PEM certificate found")]
    [InlineData("ca", "bundle and a half", "is truncated or corrupt; parsed 1 of 2 certificates")]
    [InlineData("ca", "junk", "cannot parse a certificate")]
    [InlineData("key", "other", "the private key does not match the certificate")]
    [InlineData("key", "half", "is invalid or truncated")]
    [InlineData("key", "encrypted", "encrypted private keys are not supported")]
    [InlineData("cert", "half", "is truncated or corrupt")]
    [InlineData("cert", "missing", "no such file")]
    public void At_the_start_they_must_be_usable(string file, string fault, string objection)
    {
        Check().Should().BeEmpty();
        Spoil(file, fault);

        var (credentials, said) = ClusterCredentials.Open(Cluster(), _provider.CreateLogger("x"));

        credentials.Should().BeNull();
        said.Should().Contain(objection).And.Contain(PathOf(file));
        Check().Should().ContainSingle().Which.Should().Contain(objection).And.Contain(PathOf(file))
            .And.StartWith(file switch { "password" => "/conf/etcd.yml:1: clusters[0].auth.", "ca" => "--cacert ", _ => $"--{file} " });
    }

    [Fact]
    public void A_password_below_an_empty_line_is_good_at_the_start_and_when_it_is_renewed()
    {
        File.WriteAllText(_password, "\n\nsecret\r\n");

        Check().Should().BeEmpty();
        var credentials = Open();
        credentials.Password().Should().Be("secret");
        File.WriteAllText(_password, "\nnext\n");
        credentials.Password().Should().Be("next");
    }

    public void Dispose()
    {
        _provider.Dispose();
        _log.Dispose();
        _authority.Dispose();
    }

    private void Spoil(string file, string fault)
    {
        var path = PathOf(file);
        var text = File.ReadAllText(path);
        File.Delete(path);
        switch (fault)
        {
            case "missing":
                break;
            case "directory":
                Directory.CreateDirectory(path);
                break;
            default:
                File.WriteAllText(path, fault switch
                {
                    "empty" => "",
                    "line break" => "\n",
                    "lines" => text + "\nsecond\n",
                    "half" => text[..(text.Length / 2)],
                    "bundle and a half" => text + "\n" + text[..(text.Length / 2)],
                    "junk" => "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
                    "encrypted" => "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n",
                    "other" => File.ReadAllText(file == "key" ? _authority.Sign("other").KeyFile : _authority.Sign("other").CertFile),
                    _ => throw new ArgumentOutOfRangeException(nameof(fault), fault, "unknown fault"),
                });
                break;
        }
    }

    private List<string> Check() =>
    [
        .. new ConfigurationLoader(
            new Flags { { "--cacert", _ca }, { "--cert", _cert }, { "--key", _key }, { "--config.file", Loading.Path } },
            _ => null,
            path => path == Loading.Path
                ? $"clusters: [{{ endpoints: ['https://a'], auth: {{ username: u, password_file: {_password} }} }}]"
                : RegularFile.ReadAllText(path)).Load().Errors.Select(error => error.ToString()),
    ];

    private string PathOf(string file) => file switch { "ca" => _ca, "cert" => _cert, "key" => _key, _ => _password };

    private ClusterCredentials Open() => ClusterCredentials.Open(Cluster(), _provider.CreateLogger("x")).Credentials!;

    private ClusterConfiguration Cluster() => new()
    {
        Name = "c",
        Endpoints = [new EndpointAddress("https", "127.0.0.1", 2379)],
        Tls = new TlsConfiguration { CaFile = _ca, CertFile = _cert, KeyFile = _key },
        Auth = new AuthConfiguration { Username = "u", PasswordFile = _password },
    };
}
