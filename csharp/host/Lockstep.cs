// Connects your program to Lockstep's simulation, with one line of JSON each way. You don't need to change this file.
using System.Diagnostics;
using System.Reflection;
using System.Reflection.Emit;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using static Lockstep.Host;
using Line = System.Runtime.CompilerServices.CallerLineNumberAttribute;

namespace Lockstep;

// ————— The clients. Cancelling a call ends your wait, but its request has already left. —————

/// <summary>A service's error, such as LeaseLost. A call without an answer throws TimeoutException.</summary>
public class ServiceException(string code, string message) : Exception(message)
{
    public string Code => code;
}

public record Job(int Id, int DeliveryCount, string? Receipt);
public record Thumbnail(string Source);
public record Lease(long Token);
public record Plan(int JobId, string Worker);
public record Request(int Id, string? Kind);
public record Response(bool Ok, int? Value, string? Leader);

public class QueueClient
{
    public Task<Job> ReceiveAsync(CancellationToken ct = default, [Line] int line = 0) => Call<Job>("queue.receive", [], ct, line);
    public Task DeleteAsync(Job job, CancellationToken ct = default, [Line] int line = 0) => Call<object>("queue.delete", [job], ct, line);
    public Task ReleaseAsync(Job job, TimeSpan delay = default, CancellationToken ct = default, [Line] int line = 0) => Call<object>("queue.release", [job, delay.TotalMilliseconds], ct, line);
    public Task ExtendAsync(Job job, TimeSpan? duration = null, CancellationToken ct = default, [Line] int line = 0) => Call<object>("queue.extend", [job, duration?.TotalMilliseconds], ct, line);
    public Task DeadLetterAsync(Job job, string? reason = null, CancellationToken ct = default, [Line] int line = 0) => Call<object>("queue.deadLetter", [job, reason], ct, line);
}

public class PhotoClient
{
    public Task<Thumbnail> ResizeAsync(Job job, CancellationToken ct = default, [Line] int line = 0) => Call<Thumbnail>("photos.resize", [job], ct, line);
}

public class AlbumClient
{
    public Task SaveAsync(Thumbnail thumbnail, string? key = null, CancellationToken ct = default, [Line] int line = 0) => Call<object>("album.save", [thumbnail, key], ct, line);
}

public class LockClient
{
    public Task<Lease?> TryAcquireAsync(TimeSpan ttl, CancellationToken ct = default, [Line] int line = 0) => Call<Lease?>("lock.acquire", [ttl.TotalMilliseconds], ct, line);
    public Task RenewAsync(Lease lease, CancellationToken ct = default, [Line] int line = 0) => Call<object>("lock.renew", [lease], ct, line);
    public Task ReleaseAsync(Lease lease, CancellationToken ct = default, [Line] int line = 0) => Call<object>("lock.release", [lease], ct, line);
}

public class JobClient
{
    public Task<Job> NextAsync(CancellationToken ct = default, [Line] int line = 0) => Call<Job>("jobs.next", [], ct, line);
    public Task<Plan> PlanAsync(Job job, CancellationToken ct = default, [Line] int line = 0) => Call<Plan>("jobs.plan", [job], ct, line);
}

public class StorageClient
{
    public Task WriteAsync(Plan plan, long? fencingToken = null, CancellationToken ct = default, [Line] int line = 0) => Call<object>("storage.write", [plan, fencingToken], ct, line);
}

public class RequestListener
{
    public Task<Request> NextAsync(CancellationToken ct = default, [Line] int line = 0) => Call<Request>("requests.next", [], ct, line);
    public Task RejectAsync(Request request, CancellationToken ct = default, [Line] int line = 0) => Call<object>("requests.reject", [request], ct, line);
}

public class WorkerClient
{
    public Task SendAsync(string worker, Request request, TimeSpan? timeout = null, CancellationToken ct = default, [Line] int line = 0) => Call<object>("http.send", [worker, request, timeout?.TotalMilliseconds], ct, line);
}

public class App
{
    public Task<Request> NextAsync(CancellationToken ct = default, [Line] int line = 0) => Call<Request>("app.next", [], ct, line);
    public Task ReplyAsync(Request request, int? value, CancellationToken ct = default, [Line] int line = 0) => Call<object>("app.reply", [request, value], ct, line);
}

public class ClusterClient
{
    public Task<Response> SendAsync(string server, Request request, TimeSpan? timeout = null, string? key = null, bool consistent = false, CancellationToken ct = default, [Line] int line = 0) =>
        Call<Response>("cluster.send", [server, request, new { timeoutMs = timeout?.TotalMilliseconds, key, consistent }], ct, line);
}

// ————— The host —————

/// <summary>The project calls this Random, so that a run can be repeated.</summary>
public class SeededRandom(int? seed = null) : System.Random(seed ?? Shared.Next())
{
    public static new SeededRandom Shared => Current?.Random ?? new(0);
}

record CallError(string Name, string Message);
record Input(string Kind, string Process, uint Seed, double NowMs, double ElapsedMs, int Id, JsonNode? Value, CallError? Error, JsonObject? Constants);

class SimulatedProcess(uint seed)
{
    public readonly SeededRandom Random = new((int)(seed >> 1));
    public readonly Dictionary<int, Action> Waiting = [];
    public int LastId;
}

static class Host
{
    static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };
    static readonly StreamWriter Output = new(Console.OpenStandardOutput()) { AutoFlush = true };
    static readonly List<object> Calls = [];
    // Dead ones stay too. Otherwise the garbage collector would end their PeriodicTimers, and so wake their code.
    static readonly List<(string Name, SimulatedProcess Process)> Processes = [];
    static object? exit;
    public static Input Latest = null!;
    public static SimulatedProcess Current = null!;

    static async Task Main(string[] args)
    {
        // The host and all tasks take turns on the pool's only thread. So Task.Run and ConfigureAwait(false) can't escape.
        if (!ThreadPool.SetMinThreads(1, 1) || !ThreadPool.SetMaxThreads(1, 1)) Refuse("The thread pool can't be limited.", 0);
        await Task.Yield();
        AppDomain.CurrentDomain.UnhandledException += (_, e) => Refuse("An async void method has thrown. Return a Task.", FindLine(new((Exception)e.ExceptionObject, true)));
        Console.SetOut(new LogWriter());
        var types = typeof(Host).Assembly.GetTypes().Where(IsLearners).ToList();
        var entry = types.Find(type => type.Name == args[0])?.GetMethod("RunAsync", []);
        if (entry?.ReturnType != typeof(Task)) Refuse($"Keep the class {args[0]} and its \"public async Task RunAsync()\".", 0);
        Guard.Check(types);

        var context = new Context();
        while (Console.ReadLine() is { } text)
        {
            Latest = JsonSerializer.Deserialize<Input>(text, Json)!;
            if (Latest.Kind == "start") Processes.Add((Latest.Process, new(Latest.Seed)));
            Current = Processes.FindLast(known => known.Name == Latest.Process).Process;
            if (Latest.Kind == "start") context.Run(() => Start(entry!));
            else if (Current.Waiting.Remove(Latest.Id, out var resume)) context.Run(resume);
            for (var turns = 0; ThreadPool.PendingWorkItemCount > 0; turns++)
            {
                if (turns > 100_000) Refuse("A loop never lets time pass.", 0);
                await Task.Yield();
            }
            if (Timer.ActiveCount > 0) Refuse("A timer runs on the real clock. CancelAfter needs a source from new CancellationTokenSource(delay, time).", Guard.CancelAfterLine);
            Output.WriteLine(JsonSerializer.Serialize(new { Calls, exit }, Json));
            Calls.Clear();
            exit = null;
        }
    }

    static async void Start(MethodInfo entry)
    {
        var constructor = entry.DeclaringType!.GetConstructors()[0];
        await (Task)entry.Invoke(constructor.Invoke([.. constructor.GetParameters().Select(Inject)]), null)!;
        exit ??= new { };
    }

    static object? Inject(ParameterInfo parameter)
    {
        var type = parameter.ParameterType;
        if (type == typeof(TimeProvider)) return new SimulatedTime();
        if (Latest.Constants![parameter.Name!] is { } constant) return constant.Deserialize(type, Json);
        if (type.Namespace != nameof(Lockstep)) Refuse($"There is no {parameter.Name} to pass to your constructor.", 0);
        return Activator.CreateInstance(type);
    }

    public static Task<T> Call<T>(string name, object?[] args, CancellationToken ct, int line)
    {
        if (ct.IsCancellationRequested) return Task.FromCanceled<T>(ct);
        var result = new TaskCompletionSource<T>();
        Current.Waiting[Send(name, args, line)] = () =>
        {
            if (Latest.Error is not var (code, message)) result.SetResult(Latest.Value.Deserialize<T>(Json)!);
            else result.SetException(code == "Timeout" ? new TimeoutException(message) : new ServiceException(code, message));
        };
        return result.Task.WaitAsync(ct);
    }

    public static int Send(string name, object?[] args, int line)
    {
        if (Calls.Count >= 200) Refuse("This makes calls without end. Is an `await` missing?", line);
        Calls.Add(new { name, args = args[..(Array.FindLastIndex(args, arg => arg != null) + 1)], line });
        return ++Current.LastId;
    }

    /// <summary>Ends the host, because the program could catch an exception.</summary>
    public static void Refuse(string sentence, int line)
    {
        Output.WriteLine(JsonSerializer.Serialize(new { mistake = new { sentence, line } }, Json));
        // On .NET 8, Environment.Exit hangs inside Context.Wait.
        Process.GetCurrentProcess().Kill();
    }

    static bool IsLearners(Type? type) => type?.Assembly == typeof(Host).Assembly && type.Namespace != nameof(Lockstep) && type.FullName?[0] != '<';

    public static int FindLine(StackTrace stack) =>
        stack.GetFrames().FirstOrDefault(frame => IsLearners(frame.GetMethod()?.DeclaringType))?.GetFileLineNumber() ?? 0;

    /// <summary>Turns an uncaught exception into the end of one simulated process, and notices a blocking wait.</summary>
    class Context : SynchronizationContext
    {
        public Context() => SetWaitNotificationRequired();

        public override void Post(SendOrPostCallback callback, object? state) => ThreadPool.QueueUserWorkItem(_ => Run(() => callback(state)));

        public void Run(Action action)
        {
            SetSynchronizationContext(this);
            try { action(); }
            catch (Exception e) { exit ??= new { error = $"{(e as ServiceException)?.Code ?? e.GetType().Name}: {e.Message}", line = FindLine(new(e, true)) }; }
            SetSynchronizationContext(null);
        }

        public override int Wait(IntPtr[] handles, bool waitAll, int timeoutMs)
        {
            var stack = new StackTrace(true);
            if (stack.GetFrames().Any(frame => frame.GetMethod()?.DeclaringType?.Name is nameof(ManualResetEventSlim) or nameof(SemaphoreSlim)))
                Refuse("This blocks the thread, so no time can pass. Use await.", FindLine(stack));
            return base.Wait(handles, waitAll, timeoutMs);
        }
    }

    class LogWriter : StringWriter
    {
        public override void WriteLine(string? text) { Write(text); WriteLine(); }

        public override void WriteLine()
        {
            Send("log", [string.Concat(ToString().Take(200))], FindLine(new(true)));
            GetStringBuilder().Clear();
        }
    }
}

class SimulatedTime : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddMilliseconds(Latest.NowMs);
    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;
    public override long TimestampFrequency => 1_000_000;
    public override long GetTimestamp() => (long)Math.Round(Latest.ElapsedMs * 1_000);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new SimulatedTimer(() => callback(state), FindLine(new(true)));
        timer.Change(dueTime, period);
        return timer;
    }

    class SimulatedTimer(Action tick, int line) : ITimer
    {
        readonly SimulatedProcess owner = Current;
        int id;
        bool isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            // The garbage collector disposes of a forgotten PeriodicTimer, on a thread of its own.
            if (isDisposed || !Thread.CurrentThread.IsThreadPoolThread) return false;
            if (owner.Waiting.Remove(id)) Send("cancel", [id], line);
            if (dueTime == Timeout.InfiniteTimeSpan) return true;
            owner.Waiting[id = Send("sleep", [dueTime.TotalMilliseconds], line)] = () =>
            {
                if (period > TimeSpan.Zero) Change(period, period);
                tick();
            };
            return true;
        }

        public void Dispose() => isDisposed |= Change(Timeout.InfiniteTimeSpan, default);
        public ValueTask DisposeAsync() { Dispose(); return default; }
    }
}

/// <summary>Before the first run, finds what would give a wrong result: the real clock, threads, and shared memory.</summary>
static class Guard
{
    const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;
    static readonly Dictionary<short, OperandType> Operands = typeof(OpCodes).GetFields().Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value, code => code.OperandType);
    static readonly MetadataReaderProvider Symbols = MetadataReaderProvider.FromPortablePdbStream(File.OpenRead(Path.ChangeExtension(typeof(Guard).Assembly.Location, "pdb")));
    public static int CancelAfterLine;

    public static void Check(List<Type> types)
    {
        foreach (var method in types.SelectMany(type => type.GetMembers(Declared).OfType<MethodBase>()))
            foreach (var (member, offset) in ListUses(method))
            {
                if (member is FieldInfo field && types.Contains(field.DeclaringType!) && IsShared(field))
                    Refuse($"All processes would share {field.Name.TrimStart('<').Split('>')[0]}, even after a crash. Remove its \"static\".", GetLine(method, offset));
                if (member is MethodBase called && called.DeclaringType?.Namespace?.StartsWith("System") == true && FindReplacement(called) is { } replacement)
                    Refuse($"This runs outside simulated time. Write {replacement}.", GetLine(method, offset));
                if (member.Name == "CancelAfter") CancelAfterLine = GetLine(method, offset);
            }
    }

    static bool IsShared(FieldInfo field) =>
        field.IsStatic && !field.DeclaringType!.IsDefined(typeof(CompilerGeneratedAttribute)) &&
        !(field.IsInitOnly && (field.FieldType.IsValueType || field.FieldType == typeof(string)));

    static string? FindReplacement(MethodBase called)
    {
        var types = called.GetParameters().Select(parameter => parameter.ParameterType).ToList();
        var isTimed = (types.Contains(typeof(TimeSpan)) || types.Contains(typeof(int))) && !types.Contains(typeof(TimeProvider));
        return (called.DeclaringType!.Name, called.Name) switch
        {
            ("Task", "Delay") or ("Thread", "Sleep") when isTimed => "await Task.Delay(TimeSpan.FromSeconds(…), time)",
            (_, "WaitAsync") when isTimed => "task.WaitAsync(timeout, time)",
            ("PeriodicTimer" or "CancellationTokenSource", ".ctor") when isTimed => $"new {called.DeclaringType.Name}(TimeSpan.FromSeconds(…), time)",
            ("DateTime" or "DateTimeOffset", "get_Now" or "get_UtcNow" or "get_Today") => "time.GetUtcNow()",
            ("Stopwatch", _) or ("Environment", "get_TickCount" or "get_TickCount64") => "time.GetTimestamp() and time.GetElapsedTime(start)",
            ("TimeProvider", "get_System") => "time, which your constructor gets",
            ("Timer", ".ctor") => "time.CreateTimer(…)",
            ("Thread", ".ctor") or ("TaskFactory", "StartNew") => "Task.Run(…)",
            _ => null,
        };
    }

    static IEnumerable<(MemberInfo, int)> ListUses(MethodBase method)
    {
        var il = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (var at = 0; at < il.Length;)
        {
            var operand = Operands[il[at++] == 0xFE ? (short)(0xFE00 | il[at++]) : il[at - 1]];
            if (operand is OperandType.InlineMethod or OperandType.InlineField)
                yield return (method.Module.ResolveMember(BitConverter.ToInt32(il, at), method.DeclaringType!.GetGenericArguments(), method.IsGenericMethod ? method.GetGenericArguments() : null)!, at);
            at += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + 4 * BitConverter.ToInt32(il, at),
                _ => 4,
            };
        }
    }

    static int GetLine(MethodBase method, int offset) =>
        Symbols.GetMetadataReader().GetMethodDebugInformation(MetadataTokens.MethodDefinitionHandle(method.MetadataToken))
            .GetSequencePoints().LastOrDefault(point => !point.IsHidden && point.Offset < offset).StartLine;
}
