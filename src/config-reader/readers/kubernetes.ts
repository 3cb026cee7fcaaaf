import { readFlags, splitWords } from '../entry.ts';
import { type ParsedFile, readSleepSeconds } from '../parseFile.ts';
import { get, getItems, getText, type Tree } from '../tree.ts';
import type { Field, FieldValue, StackKeys, Subject } from '../types.ts';
import { absentValue, REFERENCE, readValue, toName } from '../values.ts';

const WORKLOAD_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Pod'];
/** Bounds what aliases can multiply. */
const MAX_ITEMS = 1_000;

type Workload = {
  readonly file: string;
  readonly line: number;
  readonly name: string;
  readonly pod: Tree;
  readonly containers: readonly Tree[];
};

const getSome = (tree: Tree | undefined) => getItems(tree).slice(0, MAX_ITEMS);

function findWorkloads(files: readonly ParsedFile[], isAnyKind: boolean): Workload[] {
  const workloads = files.flatMap(({ name: file, trees }) =>
    // `kubectl get -o yaml` prints a list.
    trees
      .flatMap((tree) => (get(tree, 'items') ? getSome(get(tree, 'items')) : [tree]))
      .flatMap((tree) => {
        const spec = get(tree, 'spec', 'jobTemplate', 'spec') ?? get(tree, 'spec');
        const pod = get(spec, 'template', 'spec') ?? spec;
        const hasPods = get(pod, 'containers') ?? get(pod, 'terminationGracePeriodSeconds');
        if (!hasPods || !(isAnyKind || WORKLOAD_KINDS.includes(getText(get(tree, 'kind')) ?? ''))) return [];
        const name = toName(getText(get(tree, 'metadata', 'name'))) ?? 'workload';
        return { file, line: tree.line, name, pod: pod!, containers: getItems(get(pod, 'containers')).slice(0, 50) };
      }),
  );
  return workloads.slice(0, MAX_ITEMS);
}

const getContainerName = ({ name }: Workload, container: Tree) =>
  `${name}/${toName(getText(get(container, 'name'))) ?? 'container'}`;

type Hook = { readonly line: number; readonly seconds: string | undefined };

function readHook(container: Tree): Hook | undefined {
  const hook = get(container, 'lifecycle', 'preStop');
  if (hook === undefined) return undefined;
  const sleep = get(hook, 'sleep', 'seconds');
  if (sleep !== undefined) return { line: sleep.line, seconds: getText(sleep) ?? REFERENCE };
  const command = get(hook, 'exec', 'command');
  return { line: (command ?? hook).line, seconds: readSleepSeconds(getSome(command).map(getText).join(' ')) };
}

/** One subject for each workload, or for each of its containers if their preStop hooks differ. */
export function readWorkloads(files: readonly ParsedFile[], stack: StackKeys, { isAnyKind = false } = {}): Subject[] {
  return findWorkloads(files, isAnyKind).flatMap((workload) => {
    const { file, line, pod, containers } = workload;
    const elsewhere = containers.some((container) => get(container, 'image')) ? undefined : 'this is a patch';
    function read(field: Field, hook: Hook | undefined): FieldValue {
      const [row] = field.rows;
      const key = row.keys[0]!;
      if (field.id !== 'preStopMs') {
        const node = get(pod, key);
        if (node === undefined) return absentValue(field, key, elsewhere);
        return readValue(field, row, { key, file, line: node.line, text: getText(node) ?? REFERENCE });
      }
      if (hook === undefined) return absentValue(field, key, elsewhere);
      if (hook.seconds !== undefined) return readValue(field, row, { key, file, line: hook.line, text: hook.seconds });
      return absentValue(field, key, `the hook on line ${hook.line} doesn’t just wait, so its duration is unknown`);
    }
    const toSubject = (name: string, hook: Hook | undefined): Subject => ({
      stack: stack.id,
      name,
      file,
      line,
      values: stack.fields.map((field) => read(field, hook)),
    });
    const hooks = containers.map(readHook);
    // A hook delays only its own container's SIGTERM.
    const areAlike = new Set(hooks.map((hook) => hook && (hook.seconds ?? 'other'))).size <= 1;
    if (areAlike) return toSubject(workload.name, hooks[0]);
    return containers.map((container, index) => toSubject(getContainerName(workload, container), hooks[index]));
  });
}

const LEASE_FLAG = /^--?leader-elect(?:ion)?-(lease-duration|renew-deadline|retry-period)$/;

/** A container's flags, also those in a shell script. */
function getFlags(container: Tree) {
  const words = ['command', 'args'].flatMap((key) =>
    getSome(get(container, key)).flatMap((item) => {
      const text = getText(item) ?? '';
      // A script in a block begins on the line after its `|`.
      return /\s/.test(text) ? splitWords(text, item.line + Number(text.includes('\n'))) : { text, line: item.line };
    }),
  );
  return readFlags(words).map((flag) => ({ ...flag, text: flag.text.replace(/;$/, '') }));
}

/** One subject for each container that has a duration of a leader election among its flags. */
export function readLeases(files: readonly ParsedFile[], stack: StackKeys): Subject[] {
  return findWorkloads(
    files.filter(({ text }) => text.includes('leader-elect')),
    false,
  ).flatMap((workload) =>
    workload.containers.flatMap((container) => {
      const { file } = workload;
      const flags = getFlags(container).filter(({ key }) => LEASE_FLAG.test(key));
      if (flags.length === 0) return [];
      const usedKeys = flags.map(({ key }) => key);
      const values = stack.fields.map((field) => {
        const [row] = field.rows;
        const flag = flags.findLast(({ key }) => row.keys.at(-1) === `leader-elect-${LEASE_FLAG.exec(key)![1]}`);
        return flag
          ? readValue(field, row, { ...flag, file })
          : absentValue(field, stack.spell(row, usedKeys), stack.elsewhere);
      });
      return { stack: stack.id, name: getContainerName(workload, container), file, line: container.line, values };
    }),
  );
}
