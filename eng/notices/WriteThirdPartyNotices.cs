// MSBuild compiles this file against .NET Standard 2.0. It is not part of any project.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

/// <summary>Writes the copyright, license and notice files of each package. Fails if it has no text for a package's license.</summary>
public sealed class WriteThirdPartyNotices : Task
{
    private const string LicenseFileName = @"^(LICEN[CS]E|COPYING)(\.txt|\.md)?$";
    private const string NoticeFileName = @"^(NOTICES?|THIRD-?PARTY-?NOTICES)(\.txt|\.md)?$";

    /// <summary>The package IDs, with the metadata Version and Root, which is the package's directory. An ID may repeat.</summary>
    [Required]
    public ITaskItem[] Packages { get; set; }

    /// <summary>The license texts for packages that include none, with the metadata SpdxId.</summary>
    [Required]
    public ITaskItem[] StandardLicenses { get; set; }

    [Required]
    public string OutputFile { get; set; }

    public override bool Execute()
    {
        var text = new StringBuilder("etcd-probe-exporter includes the following third-party software.\n");
        var packages = Packages.GroupBy(package => package.ItemSpec).Select(group => group.First());
        foreach (var package in packages.OrderBy(package => package.ItemSpec, StringComparer.OrdinalIgnoreCase))
        {
            text.Append($"\n{new string('=', 80)}\n");
            text.Append(string.Join("\n\n", Describe(package))).Append('\n');
        }

        if (Log.HasLoggedErrors)
        {
            return false;
        }

        File.WriteAllText(OutputFile, text.Replace("\r\n", "\n").ToString());
        return true;
    }

    private IEnumerable<string> Describe(ITaskItem package)
    {
        var root = package.GetMetadata("Root");
        var nuspec = Directory.GetFiles(root, "*.nuspec").Select(XDocument.Load).SingleOrDefault();

        yield return $"Package: {package.ItemSpec} {package.GetMetadata("Version")}";
        if (nuspec is not null)
        {
            yield return GetCopyright(nuspec);
        }

        foreach (var file in FindLicenses(package.ItemSpec, root, nuspec).Concat(FindFiles(root, NoticeFileName)))
        {
            yield return File.ReadAllText(file).TrimEnd();
        }
    }

    private string[] FindLicenses(string id, string root, XDocument nuspec)
    {
        var license = FindElement(nuspec, "license");
        if (license?.Attribute("type")?.Value == "file")
        {
            return [Path.Combine(root, license.Value.Replace('\\', '/'))];
        }

        var included = FindFiles(root, LicenseFileName);
        if (included.Length > 0)
        {
            return included;
        }

        var standard = StandardLicenses.FirstOrDefault(item => item.GetMetadata("SpdxId") == license?.Value);
        if (standard is not null)
        {
            return [standard.ItemSpec];
        }

        Log.LogError(
            $"THIRD-PARTY-NOTICES: {id} includes no license file, and eng/notices/licenses has no text for its license ({license?.Value ?? "not declared"}). Check that the license allows redistribution, and add its text there.");
        return [];
    }

    /// <summary>The MIT and BSD licenses require a copyright line. Some packages give only a name, or only their authors.</summary>
    private static string GetCopyright(XDocument nuspec)
    {
        var holder = (FindElement(nuspec, "copyright") ?? FindElement(nuspec, "authors")).Value;
        return holder.StartsWith("Copyright", StringComparison.OrdinalIgnoreCase) ? holder : $"Copyright {holder}";
    }

    // The XML namespace depends on the version of NuGet that built the package.
    private static XElement FindElement(XDocument nuspec, string name) =>
        nuspec?.Descendants().FirstOrDefault(element => element.Name.LocalName == name);

    private static string[] FindFiles(string directory, string pattern) =>
        Directory.GetFiles(directory)
            .Where(file => Regex.IsMatch(Path.GetFileName(file), pattern, RegexOptions.IgnoreCase))
            .OrderBy(file => file, StringComparer.Ordinal)
            .ToArray();
}
