import { Fragment } from 'react';
import page from '../page.module.css';

/** The site, or on GitHub the repository. */
function getPublisher(url: string): string {
  const { hostname, pathname } = new URL(url);
  const [, owner, repository] = pathname.split('/');
  return hostname === 'github.com' ? `${owner}/${repository}` : hostname;
}

export function SourceLinks({ urls }: { readonly urls: readonly string[] }) {
  return (
    <p className={page.muted}>
      {urls.length === 1 ? 'Source: ' : 'Sources: '}
      {urls.map((url, index) => (
        <Fragment key={url}>
          {index > 0 && ', '}
          <a className={page.link} href={url} rel="noreferrer" title={url}>
            {getPublisher(url)}
          </a>
        </Fragment>
      ))}
    </p>
  );
}
