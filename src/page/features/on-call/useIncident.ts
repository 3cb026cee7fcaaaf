import { useEffect, useState } from 'react';
import type { PlayedIncident } from '#runs/on-call/playIncident.ts';
import type { Stage } from '#runs/on-call/shift.ts';
import { createWorkerClient } from '../../ui/workerClient.ts';
import { startWorker } from '../../workers/startWorker.ts';

type Response = { readonly id: number; readonly played: PlayedIncident };

const client = createWorkerClient<Stage, Response>(() => startWorker('incident'));
const incidents = new Map<string, Promise<PlayedIncident>>();

/** Has the worker play one alert of an incident, once for each shift. */
export function loadIncident({ incidentId, seed, firstMove }: Stage): Promise<PlayedIncident> {
  const key = `${incidentId}.${seed}.${firstMove}`;
  const loading =
    incidents.get(key) ??
    new Promise<PlayedIncident>((resolve, reject) =>
      client.request({ incidentId, seed, firstMove }, ({ played }) => resolve(played), reject),
    );
  incidents.set(key, loading);
  loading.catch(() => incidents.delete(key));
  return loading;
}

/** Ends the worker, and frees its results. */
export function dropIncidents(): void {
  client.stop();
  incidents.clear();
}

/** Neither `played` nor `retry` is set while the worker plays it. Another stage needs another `key`. */
export function useIncident({ incidentId, seed, firstMove }: Stage): {
  readonly played?: PlayedIncident;
  readonly retry?: () => void;
} {
  const [result, setResult] = useState<{ readonly played?: PlayedIncident }>();
  useEffect(() => {
    if (result === undefined)
      loadIncident({ incidentId, seed, firstMove }).then(
        (played) => setResult({ played }),
        () => setResult({}),
      );
  }, [incidentId, seed, firstMove, result]);
  if (result === undefined) return {};
  return result.played ? result : { retry: () => setResult(undefined) };
}
