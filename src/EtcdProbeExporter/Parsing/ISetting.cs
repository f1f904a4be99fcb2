namespace EtcdProbeExporter.Parsing;

/// <summary>What <see cref="RawSettings"/> needs from a setting. The settings are defined in a higher layer.</summary>
internal interface ISetting
{
    string Name { get; }

    ValueParser Parser { get; }

    void Validate(RawSettings values, ConfigurationErrors errors);
}
