import { useEffect } from 'react';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { areLinksTemporary, getOtherSiteUrl } from '../../state/absoluteUrl.ts';
import { isLocalUrl } from '../../state/publishedUrl.ts';
import { to } from '../../state/route.ts';
import { checkForNewVersion, UpdateButton, useNewVersion } from '../../ui/index.ts';

/** `scripts/packaging/package.mjs` and the live server add this tag, because they put the package beside the page. */
const isPackageBesidePage = (): boolean => document.querySelector('meta[name="package"]') !== null;

/** The package's address for a message. Undefined if this page lacks it, or others may not reach it. */
export function findPackageUrl(): string | undefined {
  const isPublished = !isLocalUrl(location.href) && !areLinksTemporary() && getOtherSiteUrl() === undefined;
  return isPublished && isPackageBesidePage() ? new URL(packageFile, document.baseURI).href : undefined;
}

/** A sentence that says how to get the package. It links to the file only if this site has it. */
export function GetPackage() {
  return isPackageBesidePage() ? <Download /> : <OtherSources />;
}

function Download() {
  // A page from the offline cache may be older than the site, which keeps only its newest package.
  const { isAvailable: isOutdated } = useNewVersion();
  useEffect(() => void checkForNewVersion(), []);
  if (isOutdated)
    return (
      <>
        This site has a new version of the package. <UpdateButton size="small">Reload to download it</UpdateButton>
      </>
    );
  return (
    <>
      Download the package,{' '}
      <a href={packageFile} download>
        {packageFile}
      </a>
      .
    </>
  );
}

function OtherSources() {
  const site = getOtherSiteUrl();
  return (
    <>
      Get the package, <code translate="no">{packageFile}</code>.{' '}
      {site === undefined ? (
        'This site doesn’t offer it, so build it'
      ) : (
        <>
          Look for it on <a href={`${site}${to.trainers}`}>the published site</a>, or build it
        </>
      )}{' '}
      in a checkout of Lockstep with <code translate="no">npm ci</code> and <code translate="no">npm pack</code>.
    </>
  );
}
