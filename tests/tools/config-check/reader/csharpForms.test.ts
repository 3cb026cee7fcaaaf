import { expect, test } from 'vitest';
import { checkFiles, type Files } from './checkFiles.ts';

const getIntervals = (files: Files) => checkFiles(files).subjects.map(({ fields }) => fields.maxPollIntervalMs);

const derive = (members: string) => `public sealed class Orders : ConsumerConfig\n{\n${members}\n}\n`;
const construct = (statements: string) => derive(`public Orders()\n{\nGroupId = "orders";\n${statements}\n}`);
const worker = (members: string) => `public class Worker : BackgroundService\n{\n${members}\n}\n`;
const SET = 'MaxPollIntervalMs = 60000';

test.each(
  Object.entries({
    'a derived class': construct(`${SET};`),
    this: construct(`this.${SET};`),
    'a statement after a block': construct(`if (isLocal) { Debug = "all"; }\n${SET};`),
    'an expression-bodied constructor': derive(`public Orders() => ${SET};`),
    'chained constructors': derive(`public Orders() : this("a") { }\npublic Orders(string id) : base() { ${SET}; }`),
    'a qualified base and an interface': `class A : Confluent.Kafka.ConsumerConfig, IOptions { A() { ${SET}; } }`,
    'an abstract base': `abstract class A : ConsumerConfig { protected A() { ${SET}; } }\nclass B : A { }`,
    'an overridden base': `abstract class A : ConsumerConfig { A() { MaxPollIntervalMs = 1; } }\nclass B : A { B() { ${SET}; } }`,
    'an initializer of a derived class': `${construct('MaxPollIntervalMs = 1;')}var config = new Orders { ${SET} };`,
    'new() for a property': worker(`public ConsumerConfig Config { get; } = new() { ${SET} };`),
    'new() for a field': worker(`private readonly ConsumerConfig _c;\npublic Worker() { _c = new() { ${SET} }; }`),
    'new() as a method’s body': worker(`static ConsumerConfig Create(string id) => new() { ${SET} };`),
    'a returned new()': worker(`ConsumerConfig Create() { List<int> ids = new(); return new() { ${SET} }; }`),
    'a TimeSpan': construct('MaxPollIntervalMs = (int)TimeSpan.FromMinutes(1).TotalMilliseconds;'),
    'a statement after new': `var config = new ConsumerConfig();\nconfig.GroupId = "a";\nconfig.${SET};`,
    'a field that the constructor fills': worker(`ConsumerConfig _c = new();\npublic Worker() { this._c.${SET}; }`),
  }),
)('reads %s, from a file and pasted', (_, code) => {
  expect(getIntervals({ 'Orders.cs': code })).toEqual(['line 60000']);
  expect(getIntervals(code)).toEqual(['line 60000']);
});

test.each(
  Object.entries({
    'a condition': construct(`if (isSlow) ${SET};`),
    'a block': construct(`if (isSlow) { ${SET}; }`),
    'an early return': construct(`if (isFast) return;\n${SET};`),
    'a parameter': derive('public Orders(int ms) { MaxPollIntervalMs = ms; }'),
    'one of two constructors': derive(`public Orders() { ${SET}; }\npublic Orders(int id) { }`),
    'a method': derive(`public Orders() { ${SET}; }\nvoid Relax() { MaxPollIntervalMs = 900000; }`),
    'a sum': construct('MaxPollIntervalMs = (int)TimeSpan.FromMinutes(1).TotalMilliseconds + margin;'),
    'a compound assignment': construct(`${SET};\nMaxPollIntervalMs *= 2;`),
    'Kafka’s own key': construct('Set("max.poll.interval.ms", "60000");'),
    'a consumer that is already built': `var c = new ConsumerConfig();\nvar k = new ConsumerBuilder<int, int>(c).Build();\nc.${SET};`,
    'another method': worker(`ConsumerConfig _c = new();\nvoid Relax() { _c.${SET}; }`),
  }),
)('doesn’t guess a value behind %s', (_, code) => {
  expect(getIntervals({ 'Orders.cs': code })).toEqual(['unknown']);
});

test('one consumer’s dictionary leaves another’s values known', () => {
  const mail = 'new ConsumerConfig(new Dictionary<string, string> { ["max.poll.interval.ms"] = "15000" })';
  const code = worker(`ConsumerConfig Mail() => ${mail};\nConsumerConfig Audit() => new ConsumerConfig { ${SET} };`);
  expect(getIntervals({ 'Orders.cs': code })).toEqual(['unknown', 'line 60000']);
});

test('finds that a derived class’s interval is too short', () => {
  const [subject] = checkFiles(construct(`${SET};\nEnableAutoOffsetStore = false;`), 120_000).subjects;
  expect(subject).toMatchObject({ name: 'orders', findings: [{ id: 'rebalance-loop' }] });
});

test('takes a bound class’s values from the appsettings, unless the two disagree', () => {
  const settings = { 'appsettings.json': '{ "Kafka": { "GroupId": "a", "MaxPollIntervalMs": 90000 } }' };
  expect(getIntervals({ ...settings, 'Orders.cs': derive('public string Topic { get; set; }') })).toEqual([
    'line 90000',
  ]);
  expect(getIntervals({ ...settings, 'Orders.cs': construct('') })).toEqual(['assumed 90000']);
  expect(getIntervals({ ...settings, 'Orders.cs': construct(`${SET};`) })).toEqual(['unknown']);
});

test('refuses C# that only binds a ConsumerConfig', () => {
  const { subjects, refusals } = checkFiles('services.Configure<ConsumerConfig>(configuration.GetSection("Kafka"));');
  expect(subjects).toEqual([]);
  expect(refusals).toMatchObject([{ reason: 'nothing' }]);
});
