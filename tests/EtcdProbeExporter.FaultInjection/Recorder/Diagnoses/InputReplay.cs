using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;

/// <summary>Passes a recording through the exporter's sampler, evaluation, diagnosis and incident history, on a fake clock.</summary>
internal sealed class InputReplay : TimeProvider
{
    private readonly InputRecording _recording;
    private readonly ClusterContext _cluster;
    private readonly MemberMetricsSampler _sampler;
    private readonly ClusterEvaluator _evaluator;
    private readonly ClusterDiagnoser _diagnoser = new();
    private readonly Dictionary<(string? Endpoint, ProbeOperation Operation), OperationHistory> _operations = [];
    private readonly List<(EndpointSnapshot Endpoint, int Index)> _pendingFetches = [];
    private readonly HashSet<string> _startedEndpoints = [];
    private Instant _now = InputRecording.Start;

    public InputReplay(InputRecording recording, string ruleValues = "")
    {
        var thresholds = RuleValuesLoader.Load([], profile: null, ("values.yml", ruleValues), new()).GetChangedThresholds();
        var configuration = ClusterConfiguration.Default with { Rules = new RulesConfiguration { Thresholds = thresholds } };
        var errors = new InternalErrorReporter(this, NullLogger.Instance);
        var timing = new EvaluationTiming(configuration.Probe);
        _recording = recording;
        _cluster = new ClusterContextFactory(this, new PauseDetector(this), errors, NullLoggerFactory.Instance)
            .Create(configuration, configuration.Probe);
        _sampler = new MemberMetricsSampler(_cluster);
        _evaluator = new ClusterEvaluator(timing.ClaimRetention, timing.GracePeriod, timing.Raft);
        _diagnoser.Configure(configuration);
        History = new IncidentRecorder(configuration.Name, this, write: _ => { });
        History.Start(configuration);
    }

    /// <summary>The recorder of the incidents. A test can replace it with one that has a journal.</summary>
    public IncidentRecorder History { get; set; }

    /// <summary>Also receives each probe's result, and the start of each endpoint's probes.</summary>
    public IProbeObserver? Observer { get; set; }

    public ClusterContext Cluster => _cluster;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <summary>Returns the report of each evaluation after the first probe round.</summary>
    /// <param name="scrapeInterval">
    /// How often Prometheus scrapes the members through the exporter, which adds samples. Null for never.
    /// </param>
    /// <param name="ruleValues">The text of the exporter's rules.values file.</param>
    public static List<ClusterReport> Run(InputRecording recording, TimeSpan? scrapeInterval = null, string ruleValues = "") =>
        new InputReplay(recording, ruleValues).Run(scrapeInterval);

    public List<ClusterReport> Run(TimeSpan? scrapeInterval = null) =>
        [.. EvaluateAll(scrapeInterval).SkipWhile(report => !report.State.Probes.IsFirstRoundComplete)];

    /// <summary>Advances the clock to the next evaluation whenever the caller takes a report.</summary>
    public IEnumerable<ClusterReport> EvaluateAll(TimeSpan? scrapeInterval)
    {
        var scrapedAt = InputRecording.Start;
        foreach (var evaluation in _recording.Evaluations)
        {
            var report = Evaluate(evaluation);
            yield return report;
            StartFetches(_sampler.GetDueSamples(report.State).Select(due => due.Endpoint));
            if (_now - scrapedAt >= scrapeInterval)
            {
                scrapedAt = _now;
                StartFetches(report.State.Probes.Endpoints);
            }
        }
    }

    /// <summary>Returns the result of a recorded <c>check</c>, which samples the members' metrics throughout and has no memory.</summary>
    public static ClusterReport RunCheck(InputRecording recording) =>
        new(Diagnosis.Diagnose(Run(recording, InputRecorder.FetchInterval)[^1].State with { IsSingleCheck = true }, DiagnosisMemory.None));

    public override long GetTimestamp() => _now.Ticks;

    public override DateTimeOffset GetUtcNow() => _recording.ToUtc(_now);

    private ClusterReport Evaluate(RecordedEvaluation evaluation)
    {
        _now = evaluation.Probes.TakenAt;
        CompleteFetches();
        var probes = evaluation.Probes with
        {
            TakenAtUtc = GetUtcNow(),
            Operations = [.. evaluation.Probes.Operations.Select(operation => Restore(null, operation))],
            Endpoints = [.. evaluation.Probes.Endpoints.Select(endpoint => _sampler.Attach(Restore(endpoint), _now))],
        };
        var state = new PeerTrafficProbe(_cluster).Attach(_evaluator.Evaluate(probes, _now));
        var diagnosis = _diagnoser.Diagnose(state with { HashComparison = evaluation.Hashes });
        History.Record(diagnosis);
        return ClusterReport.Create(diagnosis, History);
    }

    /// <summary>Serves each request with the next recorded fetch, which is up to two seconds later.</summary>
    private void StartFetches(IEnumerable<EndpointSnapshot> endpoints)
    {
        foreach (var endpoint in endpoints)
        {
            var fetches = _recording.Metrics.GetValueOrDefault(endpoint.Address.Label)?.Fetches ?? [];
            if (fetches.TakeWhile(fetch => fetch.RequestedAt < _now).Count() is var index && index < fetches.Count)
            {
                _pendingFetches.Add((endpoint, index));
            }
        }
    }

    private void CompleteFetches()
    {
        foreach (var (endpoint, index) in _pendingFetches.ToList())
        {
            var metrics = _recording.Metrics[endpoint.Address.Label];
            if (metrics.Fetches[index] is var fetch && fetch.RequestedAt + fetch.Duration <= _now)
            {
                _pendingFetches.Remove((endpoint, index));
                _sampler.Record(endpoint, fetch.Error is null ? metrics.GetSample(index) : null, fetch.Error);
            }
        }
    }

    private EndpointSnapshot Restore(EndpointSnapshot endpoint)
    {
        if (_startedEndpoints.Add(endpoint.Address.Label))
        {
            _cluster.MemberMetrics.Register(endpoint.Address.Label);
            var started = new ProbeEvent.ProbingStarted([.. endpoint.AllOperations.Select(o => o.Operation)], endpoint.Address);
            Observer?.OnProbeEvent(endpoint.Address, started);
        }

        return endpoint with
        {
            Operations = [.. endpoint.Operations.Select(operation => Restore(endpoint, operation))],
            OptionalResults = endpoint.OptionalResults.With(
                endpoint.Lease is { } lease ? lease with { KeepAlives = Restore(endpoint, lease.KeepAlives) } : null),
        };
    }

    private OperationSnapshot Restore(EndpointSnapshot? endpoint, OperationSnapshot operation)
    {
        var key = (endpoint?.Address.Label, operation.Operation);
        var history = _operations.TryGetValue(key, out var known) ? known : _operations[key] = new OperationHistory();
        foreach (var recorded in operation.RecentResults)
        {
            var result = WithUtc(operation.Last is { } latest && latest.SentAt == recorded.SentAt ? latest : recorded);
            result = endpoint is not null && result.Operation == ProbeOperation.Put ? WithBaseline(result, endpoint) : result;
            history.Add(result);
            _evaluator.History.OnProbeEvent(endpoint?.Address, new ProbeEvent.Finished(result));
            History.OnProbeEvent(endpoint?.Address, new ProbeEvent.Finished(result));
            Observer?.OnProbeEvent(endpoint?.Address, new ProbeEvent.Finished(result));
        }

        return operation with
        {
            Last = operation.Last is null ? null : history.Results.Current[^1],
            RecentResults = history.Results.Current,
            LastSuccessAt = history.LastSuccess?.EndedAt,
            LastSuccessAtUtc = history.LastSuccess?.EndedAtUtc,
            SlowPuts = operation is { Operation: ProbeOperation.Put, RecentTicks.Count: > 0 } ? history.SlowPuts : default,
        };
    }

    /// <summary>
    /// Estimates a put's network delay again, because it depends on the sampled metrics. The fastest serializable read stands in for the
    /// round-trip time of MemberList, which is not recorded.
    /// </summary>
    private ProbeResult WithBaseline(ProbeResult put, EndpointSnapshot endpoint)
    {
        var baseline = NetworkBaseline.Estimate(
            GetFastest(ProbeOperation.Get) ?? TimeSpan.Zero, GetFastest(ProbeOperation.GetLocal), endpoint.Status, _cluster.MemberMetrics,
            endpoint.Members);
        return put with { BaselineLatency = baseline };

        TimeSpan? GetFastest(ProbeOperation operation) => _operations.GetValueOrDefault((endpoint.Address.Label, operation))
            ?.Results.Current.Where(result => result.Succeeded).Min(result => (TimeSpan?)result.Duration);
    }

    private ProbeResult WithUtc(ProbeResult result) => result with { EndedAtUtc = _recording.ToUtc(result.EndedAt) };

    private sealed class OperationHistory
    {
        public ResultHistory.Builder Results { get; } = new(OperationState.MaxRecentResults);

        public SlowPutHistory SlowPuts { get; private set; }

        public ProbeResult? LastSuccess { get; private set; }

        public void Add(ProbeResult result)
        {
            Results.Add(result);
            SlowPuts = SlowPuts.Add(result);
            LastSuccess = result.Succeeded ? result : LastSuccess;
        }
    }
}
