import type { LogSystem } from '../types.ts';
import { activeJob } from './activeJob.ts';
import { awsLambda } from './awsLambda.ts';
import { azureFunctions } from './azureFunctions.ts';
import { celery } from './celery.ts';
import { laravel } from './laravel.ts';
import { massTransit } from './massTransit.ts';
import { oban } from './oban.ts';
import { rq } from './rq.ts';
import { sidekiq } from './sidekiq.ts';

/** Of two systems that match as many lines and failures, the earlier one is chosen. */
export const SYSTEMS: readonly LogSystem[] = [
  activeJob,
  awsLambda,
  azureFunctions,
  celery,
  laravel,
  massTransit,
  oban,
  sidekiq,
  rq,
];
