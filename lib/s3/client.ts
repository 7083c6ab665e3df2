import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { AwsV4Signer } from 'aws4fetch';
import { type Dispatcher, request } from 'undici';
import { type Bucket, bucketUrl, dispatcherOf, type Route } from './route';

/** The server verifies the content against `sha256`. A function is called for each attempt. */
export type Upload = { content: Buffer | (() => Readable); size: number; sha256: string };
type Listed = { name: string; size: number; version: string };

const emptySum = createHash('sha256').digest('hex');

/** The server's error response, or a response that isn't from S3. */
export class S3Error extends Error {
  /** Such as `NoSuchKey`; '' if the response has none. */
  readonly code: string;
  /** The bucket's actual region, or ''. */
  readonly region: string;

  constructor(
    readonly status: number,
    xml: string,
  ) {
    super(element(xml, 'Message'));
    this.code = element(xml, 'Code');
    this.region = element(xml, 'Region');
  }
}

/** A bucket on S3 or a compatible server. Names are relative to `prefix`. Methods throw S3Error, or undici's connection errors. */
export class S3Client {
  readonly #dispatcher: Dispatcher;
  #needsMd5 = false;

  constructor(
    private readonly settings: Bucket & { prefix: string; accessKey: string },
    private readonly secretKey: string,
    route: Route,
    private readonly signal?: AbortSignal,
  ) {
    this.#dispatcher = dispatcherOf(route);
  }

  #key(name: string): string {
    return this.settings.prefix.split('/').filter(Boolean).concat(name).join('/');
  }

  async #send(method: Dispatcher.HttpMethod, key: string, headers: Record<string, string> = {}, upload?: Upload) {
    const { region, accessKey } = this.settings;
    const signed = await new AwsV4Signer({
      ...{ method, url: `${bucketUrl(this.settings)}${key}`, region, service: 's3' },
      ...{ accessKeyId: accessKey, secretAccessKey: this.secretKey },
      headers: { 'x-amz-content-sha256': upload?.sha256 ?? emptySum, ...headers },
    }).sign();
    const reply = await request(signed.url, {
      ...{ method, dispatcher: this.#dispatcher, signal: this.signal },
      ...{ headersTimeout: upload ? 300_000 : 120_000, bodyTimeout: 60_000 },
      headers: { ...Object.fromEntries(signed.headers), ...(upload && { 'content-length': String(upload.size) }) },
      body: upload && contentOf(upload),
    });
    if (reply.statusCode < 300) return reply;
    throw new S3Error(reply.statusCode, (await reply.body.text()).slice(0, 10_000));
  }

  /** `version` changes when the object does. */
  async list(folder: string): Promise<Listed[]> {
    const prefix = this.#key(`${folder}/`);
    const query = new URLSearchParams({ 'list-type': '2', prefix });
    const objects: Listed[] = [];
    for (;;) {
      const xml = await (await this.#send('GET', `?${query}`)).body.text();
      if (!xml.includes('<ListBucketResult')) throw new S3Error(200, '');
      for (const entry of xml.split('<Contents>').slice(1))
        objects.push({
          name: element(entry, 'Key').slice(prefix.length),
          size: Number(element(entry, 'Size')),
          version: ['ETag', 'Size', 'LastModified'].map((name) => element(entry, name)).join(' '),
        });
      const next = element(xml, 'NextContinuationToken');
      if (!next) return objects;
      query.set('continuation-token', next);
    }
  }

  async size(name: string): Promise<number> {
    const { headers, body } = await this.#send('HEAD', this.#key(name));
    await body.dump();
    return Number(headers['content-length']);
  }

  async get(name: string, range?: { start: number; length: number }): Promise<Dispatcher.ResponseData['body']> {
    const headers = range && { range: `bytes=${range.start}-${range.start + range.length - 1}` };
    return (await this.#send('GET', this.#key(name), headers)).body;
  }

  async put(name: string, upload: Upload): Promise<void> {
    const md5 = this.#needsMd5 ? { 'content-md5': await md5Of(upload) } : undefined;
    try {
      await (await this.#send('PUT', this.#key(name), md5, upload)).body.dump();
    } catch (error) {
      // Only buckets with Object Lock require this second checksum.
      if (md5 || !(error instanceof S3Error && /content-?md5/i.test(`${error.code} ${error.message}`))) throw error;
      this.#needsMd5 = true;
      await this.put(name, upload);
    }
  }

  async remove(name: string): Promise<void> {
    await (await this.#send('DELETE', this.#key(name))).body.dump();
  }

  /** Aborts running requests. Idle connections also close by themselves. */
  close(): void {
    this.#dispatcher.destroy().catch(() => {});
  }
}

const contentOf = ({ content }: Upload) => (typeof content === 'function' ? content() : content);

async function md5Of({ content }: Upload): Promise<string> {
  const hash = createHash('md5');
  for await (const chunk of typeof content === 'function' ? content() : [content]) hash.update(chunk);
  return hash.digest('base64');
}

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** The text of the first element of that name, or ''. */
function element(xml: string, name: string): string {
  const text = new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1] ?? '';
  return text.replace(/&(amp|lt|gt|quot|apos);/g, (whole, entity: string) => entities[entity] ?? whole);
}
