import type { ReactNode } from 'react';
import { to } from '../../state/route.ts';
import { cx } from '../../ui/index.ts';
import { StaticPageContext } from '../../ui/staticPage.ts';
import footer from '../Footer.module.css';
import { HeaderLinks } from '../HeaderLinks.tsx';
import shell from '../Shell.module.css';
import { SECTIONS } from '../siteMap.ts';
import { getPathToRoot } from './links.ts';

export type StaticPage = {
  readonly path: string;
  readonly title: string;
  readonly description: string;
  readonly content: ReactNode;
};

export type Site = {
  /** With a trailing slash. Undefined if the build doesn't know where the site will be. */
  readonly url: string | undefined;
  readonly stylesheetPath: string;
};

/** No scripts. Icons and pictures have style attributes. */
const CONTENT_SECURITY_POLICY =
  "default-src 'none'; style-src 'self' 'unsafe-inline'; img-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'";

type StaticDocumentProps = { readonly page: StaticPage; readonly site: Site };

/** A whole HTML document, with those parts of the site's frame that need no script. */
export function StaticDocument({ page, site }: StaticDocumentProps) {
  return (
    <html lang="en">
      <Head page={page} site={site} />
      <body className={cx(shell.shell, shell.site)}>
        <header className={shell.header}>
          <HeaderLinks current="failures" />
          <div className={shell.tools}>
            <a className={shell.navLink} href={to.search()}>
              Search
            </a>
          </div>
        </header>
        <main className={shell.main}>
          <StaticPageContext value={true}>{page.content}</StaticPageContext>
        </main>
        {/* A narrow header hides these links. */}
        <footer className={footer.footer}>
          <ul className={footer.links}>
            {SECTIONS.map(({ label, href }) => (
              <li key={href}>
                <a href={href}>{label}</a>
              </li>
            ))}
          </ul>
          <p className={footer.status}>The simulations and the search need JavaScript.</p>
        </footer>
      </body>
    </html>
  );
}

function Head({ page: { path, title, description }, site }: StaticDocumentProps) {
  const root = getPathToRoot(path);
  return (
    <head>
      <meta charSet="utf-8" />
      <meta httpEquiv="Content-Security-Policy" content={CONTENT_SECURITY_POLICY} />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta name="color-scheme" content="light dark" />
      <title>{`${title} · Lockstep`}</title>
      <meta name="description" content={description} />
      <meta property="og:site_name" content="Lockstep" />
      <meta property="og:title" content={title} />
      <meta property="og:description" content={description} />
      {site.url && <link rel="canonical" href={site.url + path} />}
      <link rel="icon" type="image/svg+xml" href={`${root}favicon.svg`} />
      <link rel="stylesheet" href={root + site.stylesheetPath} />
    </head>
  );
}
