// Records each run of your tests for Lockstep. Copy this file into the project of your tests, and put Recording.Of( ) around three things:
//
//   var tracker = Recording.Of(new WorkTracker());
//   var workers = Recording.Of(Enumerable.Range(1, 3)
//       .Select(i => new ImageWorker($"Worker-{i}")));
//   var distributor = Recording.Of(new NaiveWorkDistributor(workers, tracker));
//
// Beside the test you then find a log that is named after it. It is written line by line, so it also tells of a test that hangs or fails.
using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Core;

public sealed class Recording
{
    private static readonly AsyncLocal<Recording?> Begun = new();
    private static readonly HashSet<string> Paths = [];
    private static readonly JsonSerializerOptions Short = new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    private readonly DateTimeOffset _began = DateTimeOffset.UtcNow;
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly TextWriter _file;

    private Recording(TextWriter file) => _file = file;

    /// <summary>The same workers. The log tells when each of them starts a job, and how that ends.</summary>
    public static List<IWorker> Of(
        IEnumerable<IWorker> workers, [CallerFilePath] string file = "", [CallerMemberName] string test = "")
    {
        var recording = For(file, test);
        return workers.Select(worker => (IWorker)new Worker(worker, recording)).ToList();
    }

    /// <summary>The same tracker. The log tells what your distributor counts as done, and what as failed.</summary>
    public static IWorkTracker Of(
        IWorkTracker tracker, [CallerFilePath] string file = "", [CallerMemberName] string test = "") =>
        new Tracker(tracker, For(file, test));

    /// <summary>The same distributor. The log tells when each job arrives, also of one that no worker ever gets.</summary>
    public static IWorkDistributor Of(
        IWorkDistributor distributor, [CallerFilePath] string file = "", [CallerMemberName] string test = "")
    {
        var recording = For(file, test);
        // It is made from the other two, so whatever comes after it belongs to another run.
        Begun.Value = null;
        return new Distributor(distributor, recording);
    }

    /// <summary>Tests may run at the same time: each of them finds what it has begun itself.</summary>
    private static Recording For(string file, string test) => Begun.Value ??= new Recording(Open(file, test));

    private static TextWriter Open(string file, string test)
    {
        var folder = Path.GetDirectoryName(file);
        if (!Directory.Exists(folder)) folder = Directory.GetCurrentDirectory();
        for (var run = 1; run <= 100; run++)
        {
            var path = Path.Combine(folder, run == 1 ? $"{test}.jsonl" : $"{test}-{run}.jsonl");
            lock (Paths)
                if (!Paths.Add(path)) continue;
            try
            {
                var writer = new StreamWriter(path) { AutoFlush = true };
                Console.WriteLine($"Lockstep records this run: {path}");
                return writer;
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // Another process writes there, or nobody may.
            }
        }
        Console.WriteLine($"Lockstep can't write a log into {folder}, so this run is not recorded.");
        return TextWriter.Null;
    }

    private void Write(string what, string? job = null, string? worker = null, string? why = null)
    {
        lock (_file)
        {
            var at = (_began + _clock.Elapsed).ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ");
            _file.WriteLine(JsonSerializer.Serialize(new { at, @event = what, job, worker, why }, Short));
        }
    }

    private sealed class Worker(IWorker worker, Recording recording) : IWorker
    {
        public string WorkerId => worker.WorkerId;

        public async Task ProcessAsync(IWorkItem workItem, CancellationToken cancellationToken)
        {
            recording.Write("started", workItem.Id, WorkerId);
            try
            {
                await worker.ProcessAsync(workItem, cancellationToken);
            }
            catch (Exception exception)
            {
                recording.Write("failed", workItem.Id, WorkerId, exception.GetType().Name);
                throw;
            }
            recording.Write("done", workItem.Id, WorkerId);
        }
    }

    private sealed class Tracker(IWorkTracker tracker, Recording recording) : IWorkTracker
    {
        public int CompletedCount => tracker.CompletedCount;
        public int FailedCount => tracker.FailedCount;
        public IReadOnlySet<string> CompletedItems => tracker.CompletedItems;
        public IReadOnlySet<string> FailedItems => tracker.FailedItems;
        public void RecordStarted(string workItemId) => tracker.RecordStarted(workItemId);

        public void RecordCompleted(string workItemId)
        {
            recording.Write("counted as done", workItemId);
            tracker.RecordCompleted(workItemId);
        }

        public void RecordFailed(string workItemId)
        {
            recording.Write("counted as failed", workItemId);
            tracker.RecordFailed(workItemId);
        }
    }

    private sealed class Distributor(IWorkDistributor distributor, Recording recording) : IWorkDistributor
    {
        public void AllWorkAdded() => distributor.AllWorkAdded();

        public async Task StartAsync(CancellationToken cancellationToken)
        {
            try
            {
                await distributor.StartAsync(cancellationToken);
            }
            finally
            {
                recording.Write("over");
            }
        }

        public Task EnqueueWorkAsync(IWorkItem workItem)
        {
            recording.Write("arrived", workItem.Id);
            return distributor.EnqueueWorkAsync(workItem);
        }
    }
}
