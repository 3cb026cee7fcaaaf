import { activeJobWriters } from './activeJob.ts';
import { awsLambdaWriters } from './awsLambda.ts';
import { azureFunctionsWriters } from './azureFunctions.ts';
import { celeryWriters } from './celery.ts';
import { laravelWriters } from './laravel.ts';
import { obanWriters } from './oban.ts';
import { rqWriters } from './rq.ts';
import { sidekiqWriters } from './sidekiq.ts';
import type { LogWriter } from './types.ts';

export const WRITERS: readonly LogWriter[] = [
  ...celeryWriters,
  ...sidekiqWriters,
  ...rqWriters,
  ...obanWriters,
  ...laravelWriters,
  ...azureFunctionsWriters,
  ...awsLambdaWriters,
  ...activeJobWriters,
];
