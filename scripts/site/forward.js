// Opens the app from a preview page. `src/page/features/share/previewPages.ts` describes the ids and the fragments.
{
  const [, sitePath = '/', id = ''] = /^(.*\/)s\/([\w-]+)\/?(?:index\.html)?$/.exec(location.pathname) ?? [];
  const keys = location.hash.slice(1);
  // Chat apps may percent-encode the fragment.
  const hasRoute = /^(\/|%(25)*2F)/i.test(keys);
  let route = `/play?s=${id}${keys && `&${keys}`}`;
  if (hasRoute) route = keys;
  else if (id.startsWith('workshop-')) route = `${id.replace('workshop-', '/learn/')}${keys && `?${keys}`}`;
  else if (id.startsWith('tour-')) route = `${id.replace('tour-', '/tour/')}${keys && `?${keys}`}`;
  else if (id.startsWith('world-')) route = '/scenarios';
  location.replace(`${location.origin}${sitePath}#${route}`);
}
