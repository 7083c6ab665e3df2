import { lossOf, withDisksIntact, worstFirst } from '@/lib/cluster/applications/affected';
import { type Component, fullName, type Loss } from '@/lib/cluster/applications/component';
import type { Prediction, UrlPrediction } from './measurement';

/** Limits the load on the probing host, which starts one curl process per URL each second. */
const maxUrls = 10;

type Parsed = { urls: string[] } | { code: 'bad-url' | 'url-login' | 'many-urls'; values: Record<string, number> };

/** Parses a list of URLs. Errors report a URL's position instead of its text, which may contain a password. */
export function parseUrls(text: string): Parsed {
  const urls = new Set<string>();
  for (const [index, word] of (text.match(/[^\s,，]+/g) ?? []).entries()) {
    const url = /^https?:\/\//i.test(word) ? URL.parse(word) : null;
    const values = { position: index + 1 };
    if (!url || !/^[\w.-]+$/.test(url.hostname)) return { code: 'bad-url', values };
    if (url.username || url.password) return { code: 'url-login', values };
    // Braces could form a runbook placeholder.
    urls.add(url.origin + url.pathname + url.search.replace(/[{}]/g, encodeURIComponent));
  }
  return urls.size > maxUrls ? { code: 'many-urls', values: { found: urls.size, max: maxUrls } } : { urls: [...urls] };
}

/** How closely a route matches; 0 if it doesn't. As in the gateway, the longest path wins. */
function closeness(route: URL | null, { host, pathname }: URL): number {
  if (route?.host !== host) return 0;
  const prefix = route.pathname.replace(/\/?$/, '/');
  return `${pathname}/`.startsWith(prefix) ? prefix.length : 0;
}

function componentsServing(components: Component[], url: URL): Component[] {
  const scores = components.map(({ urls, state }) =>
    state === 'off' ? 0 : Math.max(0, ...urls.map((route) => closeness(URL.parse(route), url))),
  );
  const best = Math.max(1, ...scores);
  return components.filter((_, index) => scores[index] === best);
}

function downtimeOf({ outcome, seconds }: Loss): Prediction {
  if (outcome === 'keeps-running') return seconds ?? 0;
  return outcome === 'returns' ? (seconds ?? 'unknown') : 'stays-down';
}

/** The URL's worst downtime when one of `hosts` is cut off. */
export function predictUrl(components: Component[], url: string, hosts: string[]): UrlPrediction {
  const serving = componentsServing(components, new URL(url));
  const [worst] = serving
    .flatMap((component) => hosts.map((host) => withDisksIntact(lossOf(component, [host]))))
    .sort(worstFirst);
  return { url, components: serving.map(fullName), predicted: worst ? downtimeOf(worst) : 'unknown' };
}

/** The content of the file `urls`, which evaluate.sh reads. */
export const predictionLines = (predictions: UrlPrediction[]): string =>
  predictions.map(({ predicted, ...about }) => `${predicted} ${JSON.stringify(about)}`).join('\n');
