import type { AnalysisResponse } from '#runs/analysis/worker.ts';
import { checkForNewVersion, NewVersionError } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import { type AnalysisRequestBody, requestAnalysis } from '../../session/analysis/analysisClient.ts';

type ResponseOf<Kind> = Extract<AnalysisResponse, { readonly kind: Kind }>;

/**
 * Asks the shared worker until it responds with `responseKind`, and returns a cancel function. Each attempt creates its
 * request again, so that a retry narrates the run as it is by then.
 */
export function requestCaptions<Request extends AnalysisRequestBody, Kind extends AnalysisResponse['kind']>(
  createRequest: () => Request,
  responseKind: Kind,
  onResponse: (request: Request, response: ResponseOf<Kind>) => void,
): () => void {
  let unsubscribe = () => {};
  const attempt = () =>
    new Promise<[Request, ResponseOf<Kind>]>((resolve, reject) => {
      const request = createRequest();
      unsubscribe = requestAnalysis(request, (response) => {
        unsubscribe();
        if (response.kind === responseKind) return resolve([request, response as ResponseOf<Kind>]);
        checkForNewVersion().then((isOutdated) =>
          reject(isOutdated ? new NewVersionError() : new Error('Captions couldn’t be generated for this run.')),
        );
      });
    });
  const stop = retryWithBackoff(attempt, ([request, response]) => onResponse(request, response));
  return () => {
    stop();
    unsubscribe();
  };
}
