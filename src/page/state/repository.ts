export type RepositoryLinks = {
  /** The URL of a new issue, prefilled with the URL of the page that it is about. */
  readonly newIssue: (pageUrl: string) => string;
  readonly pullRequests: string;
  readonly discussions: string;
};

/** Returns links into the source repository, or undefined if the build was given none (see `vite.config.ts`). */
export function getRepositoryLinks(): RepositoryLinks | undefined {
  const url: string | undefined = import.meta.env.REPOSITORY_URL;
  if (!url) return undefined;
  return {
    newIssue(pageUrl) {
      const body = `What I did:\n\nWhat I saw:\n\nWhat I expected:\n\nThe page: ${pageUrl}\n`;
      return `${url}/issues/new?body=${encodeURIComponent(body)}`;
    },
    pullRequests: `${url}/pulls`,
    discussions: `${url}/discussions`,
  };
}
