import { expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';

const method = (group: string, settings: string, body: string) => `void Run() {
  var config = new ConsumerConfig { GroupId = "${group}", EnableAutoCommit = false, ${settings} };
  using var consumer = new ConsumerBuilder<string, string>(config).Build();
  ${body};
}`;

test.each([
  ['consumer.StoreOffset(r)', 'consumer.Assign(p)', '', ['a']],
  ['consumer.StoreOffset(r)', 'consumer.Commit(r)', '', ['a']],
  ['consumer.StoreOffset(r); consumer.Commit()', 'consumer.Assign(p)', '', []],
  ['Done(consumer)', 'consumer.Assign(p)', 'consumer.StoreOffset(r)', ['a']],
  ['consumer.StoreOffset(r); Done(consumer)', 'consumer.Assign(p)', 'consumer.Commit()', []],
])('with %s beside %s, and the helper %j, %j never commits', (first, second, helper, expected) => {
  const code = [
    method('a', 'EnableAutoOffsetStore = false', first),
    method('b', '', second),
    helper && `void Done(IConsumer<string, string> consumer) { ${helper}; }`,
  ];
  const { subjects } = checkFiles({ 'Readers.cs': code.join('\n') });
  const failing = subjects.filter(({ findings }) => findings.some(({ id }) => id === 'never-commits'));
  expect(failing.map(({ name }) => name)).toEqual(expected);
});
