import { formatList } from '#common/utils/text.ts';
import { isKafka, type StackId } from '#engine/vendors/stacks.ts';
import { refuseFile } from './decode.ts';
import type { ParsedFile } from './parseFile.ts';
import { getLayer } from './readers/appSettings.ts';
import { findPod, findWorkloadKind, getKind, isHookPod, isJobKind } from './readers/kubernetes.ts';
import { findServer } from './readers/serverImages.ts';
import { findSigns, findSignsInText, GRACE_PERIOD, listImages, type Sign } from './signs.ts';
import { get, getItems, getText, type Tree } from './tree.ts';
import { describeNotJudged, describeServer, type Refusal, type Subject } from './types.ts';
import { describeDocument } from './uncovered.ts';
import { toDefinition, toName } from './values.ts';

/*
 * A pass needs evidence. Each sign of something that we check must have a subject among those that the readers have
 * returned, or a reason not to be judged. Otherwise it's left out, and the files can't pass.
 */

export type Coverage = {
  readonly leftOut: readonly { readonly stack: StackId; readonly refusal: Refusal }[];
  /** What isn't judged, and the documents that show no sign but aren't known to be harmless. */
  readonly notes: readonly string[];
};

/** `leftOut` follows the file's name and line. `notJudged` is a sentence. */
type Gap = { readonly leftOut: string } | { readonly notJudged: string };

/** What the readers have returned. */
type Evidence = {
  readonly subjects: readonly Subject[];
  readonly workloads: readonly Tree[];
  isReadPod(pod: Tree | undefined): boolean;
};

const MAX_NAMED_KINDS = 20;
const ALONE = 'check it as a file of its own';

/** Kubernetes' own API groups, whose objects are harmless unless they have pods. */
const BUILT_IN_API = /^(\w+\/|[\w.-]+\.k8s\.io\/)?v\d\w*$/;

const UNREAD: { readonly [stack in StackId]?: string } = {
  kubernetes: `has a workload or a patch inside a text: render it, or ${ALONE}.`,
  'sqs-lambda': `has an SQS trigger outside a template’s Resources and functions: render it, or ${ALONE}.`,
  'kafka-java': `has a Kafka consumer’s settings that weren’t checked: name its stack to check them.`,
  'client-go': `has a lease’s settings that weren’t checked: name the stack client-go to check them.`,
};

const getName = (object: Tree | undefined) => getText(get(object, 'metadata', 'name') ?? get(object, 'name'));
const getNamespace = (object: Tree) => getText(get(object, 'metadata', 'namespace'));
const formatObject = (object: Tree): string =>
  [toName(getKind(object)) ?? 'object', toName(getName(object))].filter(Boolean).join(' ');

function findWorkloadGap(object: Tree, { workloads, isReadPod }: Evidence): Gap | undefined {
  const kind = findWorkloadKind(object);
  if (kind !== getKind(object))
    return { leftOut: `has the kind ${getKind(object)}, which Kubernetes doesn’t know: expected ${kind}.` };
  if (isReadPod(findPod(object))) return undefined;
  // It may be a Rollout of another workload, a Deployment's ReplicaSet, or else a patch.
  const target =
    get(object, 'spec', 'workloadRef') ?? getItems(get(object, 'metadata', 'ownerReferences'))[0] ?? object;
  const namespace = getNamespace(object);
  const isTarget = (other: Tree) =>
    getKind(other) === getKind(target) &&
    getName(other) === getName(target) &&
    (namespace === undefined || (getNamespace(other) ?? namespace) === namespace);
  if (workloads.some(isTarget)) return undefined;
  const missing =
    target === object
      ? 'but not its pods: expected containers in its pod’s spec, or the manifest that it patches'
      : `whose pods are those of the ${formatObject(target)}: add that manifest`;
  return { leftOut: `has the ${formatObject(object)}, ${missing}.` };
}

function findPodGap(pod: Tree, owner: Tree | undefined, file: string): Gap | undefined {
  const where = `has pod settings${owner ? ` in the ${formatObject(owner)}` : ''} that weren’t checked`;
  const misplaced = { leftOut: `${where}: check their indentation, and that --- separates the documents.` };
  const ownPod = owner && findPod(owner);
  // The workload's own sign accounts for its pod.
  if (owner && findWorkloadKind(owner)) return pod === ownPod ? undefined : misplaced;

  const kind = getKind(owner);
  const place = { name: toName(getName(owner)) ?? 'workload', file, line: (owner ?? pod).line };
  if (isHookPod(owner)) return { notJudged: describeNotJudged(place, 'it’s a Helm hook, which runs once') };
  if (isJobKind(kind)) {
    if (ownPod !== undefined && pod !== ownPod) return misplaced;
    return {
      notJudged: describeNotJudged(place, `it’s a ${toName(kind) ?? 'Job'}, whose pods a deploy doesn’t replace`),
    };
  }
  const servers = listImages(pod).map((image) => findServer(image, []));
  // An operator's resource is named after its server, as RabbitmqCluster is.
  const operated = findServer(kind.toLowerCase().replace(/cluster$/, ''), []);
  const server = operated ?? (servers.every(Boolean) ? servers[0] : undefined);
  if (server !== undefined) return { notJudged: describeServer({ ...place, server }) };
  return { leftOut: `${where}: ${ALONE}, with the stack kubernetes.` };
}

const usesFile = ({ file, values }: Subject, name: string): boolean =>
  file === name || values.some(({ origin }) => 'file' in origin && origin.file === name);

/** Returns the function that finds what is missing for each of the file's signs. */
function createGapFinder(file: ParsedFile, evidence: Evidence): (sign: Sign) => Gap | undefined {
  const own = evidence.subjects.filter((subject) => usesFile(subject, file.name));
  // Spring may take its settings from any file, and a layer of appsettings may be overridden as a whole.
  const isMerged = evidence.subjects.some(({ stack }) => stack === 'kafka-spring') || getLayer(file) !== undefined;
  // Minified JSON has all its triggers on one line, so each subject accounts for only one.
  const triggerLines = own.filter(({ stack }) => stack === 'sqs-lambda').map(({ line }) => line);
  const seenTriggers = new Set<Tree>();

  function isReadTrigger(trigger: Tree): boolean {
    // An included trigger has a sign in its own file too.
    if (seenTriggers.has(trigger) || (trigger.file ?? file.name) !== file.name) return true;
    seenTriggers.add(trigger);
    const index = triggerLines.indexOf(trigger.line);
    if (index >= 0) triggerLines.splice(index, 1);
    return index >= 0;
  }

  function isReadText(stack: StackId, isNested: boolean): boolean {
    if (isKafka(stack)) return (isMerged && !isNested) || own.some((subject) => isKafka(subject.stack));
    return stack === 'client-go' && own.some((subject) => subject.stack === stack);
  }

  return (sign) => {
    if (own.some(({ stack, isLoose }) => isLoose && stack === sign.stack)) return undefined;
    const unread = { leftOut: UNREAD[sign.stack]! };
    switch (sign.type) {
      case 'workload':
        return findWorkloadGap(sign.node, evidence);
      case 'pod':
        return evidence.isReadPod(sign.node) ? undefined : findPodGap(sign.node, sign.owner, file.name);
      case 'trigger':
        return isReadTrigger(sign.node) ? undefined : unread;
      case 'variable':
        if (isReadText(sign.stack, false)) return undefined;
        return { notJudged: refuseFile(file.name, 'leftOut', unread.leftOut).sentence };
      case 'text':
        return isReadText(sign.stack, sign.isNested) ? undefined : unread;
    }
  };
}

/** Names what has neither a sign nor a subject, unless it's known to be harmless. */
function describeRest({ file, signs }: Scan, subjects: readonly Subject[]): string | undefined {
  const unknown = file.trees.filter(
    (root, index) =>
      getKind(root) !== '' &&
      signs[index]!.length === 0 &&
      !BUILT_IN_API.test(getText(get(root, 'apiVersion')) ?? 'v1'),
  );
  const kinds = [...new Set(unknown.map((root) => toName(getKind(root)) ?? 'another kind'))].slice(0, MAX_NAMED_KINDS);
  if (kinds.length > 0)
    return `has objects that show no pods, and weren’t read: ${formatList(kinds)}. If they create workloads, add those manifests.`;
  const isUsed = signs.flat().length > 0 || subjects.some((subject) => usesFile(subject, file.name));
  if (isUsed || file.trees.some((root) => getKind(root) !== '')) return undefined;
  return file.trees.map((root) => describeDocument(root, file)).find(Boolean) ?? 'gave no value to these checks.';
}

/** A file with the signs of each document. */
type Scan = { readonly file: ParsedFile; readonly signs: readonly (readonly Sign[])[] };

function scan(file: ParsedFile): Scan {
  const isFlat = file.trees.length === 0 && !file.isCSharp;
  return {
    file,
    signs: isFlat ? [findSignsInText(file.text, 1, false)] : file.trees.map((root) => [...findSigns(root)]),
  };
}

export function findCoverage(files: readonly ParsedFile[], subjects: readonly Subject[]): Coverage {
  const scans = files.map(scan);
  const definitions = new Set(subjects.flatMap(({ values }) => values.map(({ definition }) => definition)));
  const isReadPod = (pod: Tree | undefined) =>
    pod !== undefined && definitions.has(toDefinition(get(pod, GRACE_PERIOD) ?? pod));
  const workloads = scans
    .flatMap(({ signs }) => signs.flat())
    .flatMap((sign) => (sign.type === 'workload' && isReadPod(findPod(sign.node)) ? sign.node : []));

  const leftOut = new Map<string, Coverage['leftOut'][number]>();
  const notes = new Set<string>();
  for (const { file, signs } of scans) {
    const findGap = createGapFinder(file, { subjects, workloads, isReadPod });
    for (const sign of signs.flat()) {
      const gap = findGap(sign);
      if (gap === undefined) continue;
      if ('notJudged' in gap) notes.add(gap.notJudged);
      else {
        const refusal = refuseFile(file.name, 'leftOut', gap.leftOut, sign.line);
        leftOut.set(refusal.sentence, { stack: sign.stack, refusal });
      }
    }
    const rest = describeRest({ file, signs }, subjects);
    if (rest !== undefined) notes.add(refuseFile(file.name, 'nothing', rest).sentence);
  }
  return { leftOut: [...leftOut.values()], notes: [...notes] };
}
