import { type CaptionVerifier, haveEntry, parseProcess, verifier } from './captionVerifier.ts';

/** In other worlds, “the load balancer” and “app 1” are other processes. */
export const toAddressWords = (text: string): string =>
  text.replaceAll(/app (?=server)|load (?=balancer)/gi, '').replaceAll('payment provider', 'payments');

export const webAppVerifiers: readonly CaptionVerifier[] = [
  verifier('The servers were told to restart', (truth) =>
    truth.findEntries('commanded').some(({ data }) => (data.command as { do: string }).do === 'restartServers'),
  ),
  verifier('@ missed its pings', (truth, who) => truth.has('serverTakenOut', { server: parseProcess(who) })),
  verifier('@ opens its circuit breaker', (truth, who) => truth.memoryOrDisk(parseProcess(who))?.breaker.is === 'open'),
  verifier('@ opened its circuit breaker', haveEntry('breakerOpened')),
];
