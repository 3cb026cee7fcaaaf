import { sumBy } from '#common/utils/math.ts';
import { MAX_CONFIG_BYTES, refuseFile } from '../decode.ts';
import { type ConfigEntry, overLimit, readFlags, splitWords } from '../entry.ts';
import { isSidekiqConfig, type ParsedFile, takeWithinLimit } from '../parseFile.ts';
import { readHookTime } from '../preStopHook.ts';
import type { Variables, Word } from '../shell.ts';
import { get, getItems, getText, type Tree, walk } from '../tree.ts';
import {
  type Assumption,
  describeServer,
  type FieldValue,
  type HookFacts,
  type StackKeys,
  type Subject,
} from '../types.ts';
import { absentValue, REFERENCE, readValue, toDefinition, toName, unknownValue } from '../values.ts';
import {
  type DotnetContainer,
  findHostSettings,
  type HostSettings,
  readHostTimeout,
  runsDotnet,
} from './dotnetHost.ts';
import { findServer } from './serverImages.ts';
import { readSidekiqTimeout, type SidekiqStart } from './sidekiq.ts';
import { type ContainerCommand, findSidekiqStarts, mayHideSidekiq, suggestsSidekiq } from './sidekiqContainers.ts';

/** A deploy replaces their pods. `Rollout` is Argo's Deployment, and `DeploymentConfig` is OpenShift's. */
export const WORKLOAD_KINDS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'Pod',
  'ReplicaSet',
  'ReplicationController',
  'Rollout',
  'DeploymentConfig',
];
/** Bounds what aliases can multiply. */
const MAX_ITEMS = 1_000;
const MAX_CONTAINERS = 50;

type Workload = {
  readonly file: string;
  readonly line: number;
  readonly name: string;
  readonly kind: string;
  readonly pod: Tree;
  readonly containers: readonly Tree[];
};

const getSome = (tree: Tree | undefined) => getItems(tree).slice(0, MAX_ITEMS);

export const getKind = (object: Tree | undefined): string => getText(get(object, 'kind')) ?? '';
export const isJobKind = (kind: string): boolean => kind.endsWith('Job');

/** A pod that Helm runs once, as a chart's test does. */
export const isHookPod = (object: Tree | undefined): boolean =>
  getKind(object) === 'Pod' && get(object, 'metadata', 'annotations', 'helm.sh/hook') !== undefined;

/** As Kubernetes spells it. */
export const findWorkloadKind = (object: Tree): string | undefined =>
  WORKLOAD_KINDS.find((kind) => kind.toLowerCase() === getKind(object).toLowerCase() && !isHookPod(object));

/** An init container that restarts is a sidecar, which runs as long as its pod. */
const listContainers = (pod: Tree): readonly Tree[] => [
  ...getItems(get(pod, 'containers')),
  ...getItems(get(pod, 'initContainers')).filter((container) => getText(get(container, 'restartPolicy')) === 'Always'),
];

export function findPod(object: Tree): Tree | undefined {
  const spec = get(object, 'spec', 'jobTemplate', 'spec') ?? get(object, 'spec');
  const pod = get(spec, 'template', 'spec') ?? spec;
  return (get(pod, 'containers') ?? get(pod, 'terminationGracePeriodSeconds')) ? pod : undefined;
}

/** A Deployment keeps its earlier versions as ReplicaSets. */
const isRevision = (object: Tree): boolean =>
  getKind(object).startsWith('Replica') && get(object, 'metadata', 'ownerReferences') !== undefined;

/** Finds them at any depth, as in a list or in OpenShift's Template. */
function findWorkloads(files: readonly ParsedFile[], isAnyKind: boolean): Workload[] {
  const workloads: Workload[] = [];
  const pods = new Set<Tree>();
  for (const parsed of files)
    for (const tree of parsed.trees.flatMap((root) => [...walk(root)])) {
      const pod = findPod(tree);
      const kind = getKind(tree);
      // A pod's template has no kind, and its workload has come first.
      if (pod === undefined || (kind === '' && pods.has(pod))) continue;
      if (!isAnyKind && (findWorkloadKind(tree) === undefined || isRevision(tree))) continue;
      pods.add(pod);
      const name = toName(getText(get(tree, 'metadata', 'name'))) ?? 'workload';
      const containers = takeWithinLimit(parsed, listContainers(pod), MAX_CONTAINERS, 'containers in a pod');
      if (workloads.push({ file: parsed.name, line: tree.line, name, kind, pod, containers }) >= MAX_ITEMS)
        return workloads;
    }
  return workloads;
}

const getContainerName = ({ name }: Workload, container: Tree) =>
  `${name}/${toName(getText(get(container, 'name'))) ?? 'container'}`;

const getWords = (list: Tree | undefined): Word[] =>
  getSome(list).map((item) => ({ text: getText(item) ?? REFERENCE, line: item.line }));

/** The container's variables that have a literal value, and a reference for the others. */
const getEnvironment = (container: Tree): ConfigEntry[] =>
  getSome(get(container, 'env')).map((variable) => ({
    key: getText(get(variable, 'name')) ?? '',
    text: getText(get(variable, 'value')) ?? REFERENCE,
    line: variable.line,
  }));

/** `command` and `args`, in which Kubernetes replaces `$(NAME)`. */
const getCommandLine = (container: Tree, variables: Variables): Word[] =>
  [...getWords(get(container, 'command')), ...getWords(get(container, 'args'))].map(({ text, line }) => ({
    text: text.replace(
      /\$\((\w+)\)/g,
      (reference, name: string) => variables.get(name)?.slice(0, MAX_ITEMS) ?? reference,
    ),
    line,
  }));

type Hook = {
  readonly line: number;
  readonly seconds: string;
  readonly assumption?: Assumption | undefined;
  readonly facts?: HookFacts;
};

function readHook(container: Tree, variables: Variables, graceSeconds: number): Hook | undefined {
  const hook = get(container, 'lifecycle', 'preStop');
  if (hook === undefined) return undefined;
  const sleep = get(hook, 'sleep', 'seconds');
  if (sleep !== undefined) return { line: sleep.line, seconds: getText(sleep) ?? REFERENCE };
  const command = get(hook, 'exec', 'command');
  const { line } = command ?? hook;
  const { seconds, assumption, facts } = readHookTime(getWords(command), line, variables);
  return { line, seconds: String(Number.isFinite(seconds) ? seconds : graceSeconds), assumption, facts };
}

/** What a container adds to its pod's grace period. */
type Container = Pick<Subject, 'name' | 'server' | 'facts' | 'notes'> & { readonly values: readonly FieldValue[] };

type Process = ContainerCommand & DotnetContainer & { readonly container: Tree; readonly server: string | undefined };

/** What each container runs. The main one is named after Sidekiq, or else the first that is no well-known server. */
function listProcesses({ file, name, kind, containers }: Workload): Process[] {
  const processes = containers.map((container) => {
    const environment = getEnvironment(container);
    const variables = new Map(environment.map(({ key, text }) => [key, text]));
    const commandLine = getCommandLine(container, variables);
    const image = getText(get(container, 'image')) ?? '';
    // A Job with a database's image runs one of its tools, such as a backup.
    const server = isJobKind(kind) ? undefined : findServer(image, commandLine);
    const names = `${getText(get(container, 'name')) ?? ''} ${image}`;
    return { file, container, image, environment, variables, commandLine, server, names, isMain: false };
  });
  const own = processes.filter(({ server }) => server === undefined);
  const main = own.find(suggestsSidekiq) ?? own[0];
  return processes.map((other) => (other === main ? { ...main, names: `${name} ${main.names}`, isMain: true } : other));
}

type Context = {
  readonly files: readonly ParsedFile[];
  readonly stack: StackKeys;
  readonly sidekiqStarts: ReadonlyMap<ContainerCommand, SidekiqStart>;
  readonly hasSidekiqConfig: boolean;
  readonly dotnetHosts: ReadonlySet<Process>;
  readonly hostSettings: HostSettings;
};

function getSidekiqNotes(command: Process, { sidekiqStarts, hasSidekiqConfig }: Context): string[] {
  const start = sidekiqStarts.get(command);
  if (start !== undefined) return start.isAssumed ? [SIDEKIQ_ASSUMED] : [];
  if (command.server !== undefined) return [];
  const mayOwnConfig = hasSidekiqConfig && command.isMain && (sidekiqStarts.size === 0 || mayHideSidekiq(command));
  if (mayOwnConfig) return [SIDEKIQ_CONFIG_UNUSED];
  return suggestsSidekiq(command) ? [SIDEKIQ_NOT_SEEN] : [];
}

function readWorkload(workload: Workload, processes: readonly Process[], context: Context): Subject[] {
  const { files, stack, sidekiqStarts, dotnetHosts, hostSettings } = context;
  const { file, line, pod } = workload;
  const getField = (id: string) =>
    [...stack.fields, ...(stack.optionalGroups ?? []).flat()].find((field) => field.id === id)!;
  const elsewhere = workload.containers.some((container) => get(container, 'image')) ? undefined : 'this is a patch';

  function read(id: string, found: Omit<Hook, 'facts'> | undefined): FieldValue {
    const field = getField(id);
    const [row] = field.rows;
    const key = row.keys[0]!;
    if (found === undefined) return absentValue(field, key, elsewhere);
    return readValue(field, row, { key, file, line: found.line, text: found.seconds, assumption: found.assumption });
  }
  const graceNode = get(pod, 'terminationGracePeriodSeconds');
  const grace: FieldValue = {
    ...read('gracePeriodMs', graceNode && { line: graceNode.line, seconds: getText(graceNode) ?? REFERENCE }),
    definition: toDefinition(graceNode ?? pod),
  };

  function readFrameworkTimeout(command: Process): FieldValue[] {
    const sidekiq = sidekiqStarts.get(command);
    if (sidekiq !== undefined) return [readSidekiqTimeout(getField('shutdownTimeoutMs'), sidekiq, files)];
    return dotnetHosts.has(command) ? [readHostTimeout(getField('hostTimeoutMs'), command, hostSettings)] : [];
  }

  function readContainer(command: Process): Container {
    const { container, variables, server } = command;
    const hook = readHook(container, variables, Math.floor(Number(grace.value ?? 0) / 1_000));
    return {
      name: getContainerName(workload, container),
      server,
      values: [read('preStopMs', hook), ...readFrameworkTimeout(command)],
      facts: hook?.facts ?? {},
      notes: getSidekiqNotes(command, context),
    };
  }
  const toSubject = (container: Container): Subject => ({
    ...container,
    stack: stack.id,
    file,
    line,
    values: [grace, ...container.values],
    isJob: isJobKind(workload.kind),
  });

  const containers = processes.map(readContainer);
  // A hook delays only its own container's SIGTERM.
  if (new Set(containers.map(getShutdownSignature)).size > 1) return containers.map(toSubject);
  const worker = containers.find(({ server }) => server === undefined);
  const sidecars = worker === undefined ? [] : containers.filter(({ server }) => server !== undefined);
  const notes = [
    ...new Set(containers.flatMap((container) => container.notes ?? [])),
    ...sidecars.map((sidecar) => describeServer({ ...sidecar, file, line })),
  ];
  const main = worker ?? containers[0] ?? { values: [read('preStopMs', undefined)] };
  return [toSubject({ ...main, name: workload.name, notes })];
}

const SIDEKIQ_NOT_SEEN =
  'The manifest doesn’t show Sidekiq’s command. If the container starts Sidekiq, its own timeout ends jobs too: 25 s after SIGTERM by default. Give sidekiq.yml to check that.';
const SIDEKIQ_ASSUMED =
  'The manifest doesn’t show Sidekiq’s command. This result assumes that a script or an entry point starts Sidekiq with the given configuration, and adds no -t.';
const SIDEKIQ_CONFIG_UNUSED =
  'Sidekiq’s configuration was not applied here, because nothing suggests that this workload starts Sidekiq.';

/** Equal for containers that stop in the same way. */
const getShutdownSignature = ({ values, facts }: Container): string =>
  JSON.stringify([values.map(({ value, origin }) => [value, origin.kind]), facts]);

/** One subject for each workload, or for each of its containers if they stop differently. */
export function readWorkloads(files: readonly ParsedFile[], stack: StackKeys, { isAnyKind = false } = {}): Subject[] {
  const processes = new Map<Workload, Process[]>();
  const refused: Subject[] = [];
  for (const source of files) {
    let commandSize = 0;
    for (const workload of findWorkloads([source], isAnyKind)) {
      commandSize += sumBy(workload.containers, measureCommands);
      // Only aliases can make the commands longer than their file.
      if (commandSize > MAX_CONFIG_BYTES) {
        refused.push(refuseWorkload(workload, stack));
        break;
      }
      processes.set(workload, listProcesses(workload));
    }
  }
  const workers = [...processes.values()].flat().filter(({ server }) => server === undefined);
  const sidekiqStarts = findSidekiqStarts(workers, files);
  const hostSettings = findHostSettings(files);
  const dotnetHosts = new Set(workers.filter(runsDotnet));
  // An image's entry point can hide .NET. Files that set its timeout then belong to the only workload.
  const mainWorkers = workers.filter(({ isMain }) => isMain);
  const setsTimeout = (hostSettings.inCode ?? hostSettings.inAppSettings) !== undefined;
  if (setsTimeout && dotnetHosts.size === 0 && mainWorkers.length === 1) dotnetHosts.add(mainWorkers[0]!);
  const context = {
    files,
    stack,
    sidekiqStarts,
    dotnetHosts,
    hostSettings,
    hasSidekiqConfig: files.some(isSidekiqConfig),
  };
  const subjects = [...processes].flatMap(([workload, own]) => readWorkload(workload, own, context));
  return [...subjects, ...refused];
}

function refuseWorkload({ file, line, name }: Workload, stack: StackKeys): Subject {
  const refusal = refuseFile(file, 'size', overLimit(line, MAX_CONFIG_BYTES, 'characters of commands').message, line);
  const values = stack.fields.map((field) => unknownValue(field, field.rows[0].keys[0]!, 'it was not read'));
  return { stack: stack.id, name, file, line, values, refusal };
}

function measureCommands(container: Tree): number {
  const lists = [
    get(container, 'command'),
    get(container, 'args'),
    get(container, 'lifecycle', 'preStop', 'exec', 'command'),
  ];
  return sumBy(lists.flatMap(getWords), ({ text }) => text.length + 1) + getSome(get(container, 'env')).length;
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
