import { isKernelCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { formatTarget } from '#engine/simulation/scenarios/formatCommand.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';

/** Past-tense templates by command verb. Only the page needs them, so they are not part of the worlds. */
const ACTION_TEMPLATES: { readonly [verb: string]: string } = {
  addServer: 'added {target} to the cluster',
  assign: 'gave {target} the next job',
  crash: 'killed {target}',
  cut: 'cut the link from {from} to {to}',
  delay: 'delayed a message',
  deploy: 'started a deploy',
  drop: 'dropped a message',
  elect: 'let {target} try to lead',
  failover: 'forced a failover',
  freeDisk: 'repaired the disk of {target}',
  hangDisk: 'hung the disk of {target}',
  heal: 'healed the network',
  import: 'imported {count} jobs',
  like: 'gave each app another like',
  mend: 'restored the link from {from} to {to}',
  outage: 'caused an outage',
  partition: 'caused a network partition',
  pause: 'froze {target}',
  read: 'read a value',
  recover: 'ended the outage',
  bulkImport: 'imported {count} jobs',
  redrive: 'sent dead letters back',
  removeServer: 'removed {target} from the cluster',
  resetOffsets: 'reset the offsets',
  restart: 'restarted {target}',
  restartCache: 'restarted the cache',
  restartServers: 'restarted the app servers',
  resume: 'woke {target}',
  set: 'set {parameter} to {value}',
  skew: 'changed the clock of {target}',
  slow: 'slowed down {target}',
  slowLink: 'slowed down the link from {from} to {to}',
  startAll: 'started all consumers',
  step: 'stepped {target}',
  stop: 'shut down {target}',
  stopAll: 'stopped all consumers',
  submit: 'submitted a job',
  terminate: 'told {target} to stop',
  transfer: 'asked {target} to lead',
  wipeDisk: 'wiped the disk of {target}',
  write: 'wrote a value',
};

/** Returns undefined if the verb has no template. */
export const getActionTemplate = (verb: string): string | undefined => ACTION_TEMPLATES[verb];

function findTemplate(command: Command): string | undefined {
  if (command.do === 'slow' && command.factor === 1) return 'returned {target} to normal speed';
  if (command.do === 'redrive' && command.item !== undefined) return 'sent job {item} back';
  if (command.do === 'crash' && command.processOnly) return 'crashed the process of {target}';
  return getActionTemplate(command.do);
}

/** Describes an action, to follow a participant's name: "killed worker 2", "set failure rate to 50%". */
export function describeParticipantAction(command: Command, world: World): string {
  const parameter = world.parameters.find(({ name }) => name === command.parameter);
  return (findTemplate(command) ?? command.do).replace(/\{(\w+)\}/g, (_, field: string) => {
    if (parameter === undefined || !isKernelCommand(command) || command.do !== 'set') {
      const value = command[field];
      return typeof value === 'string' ? formatTarget(value, world) : String(value);
    }
    return field === 'value' ? formatParameterValue(parameter, command.value) : `“${parameter.label}”`;
  });
}
