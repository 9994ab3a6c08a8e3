// The ordinary calls of the AWS SDK for JavaScript. The arguments are the endpoint and a file that is large enough for parts.
const assert = require("node:assert/strict");
const fs = require("node:fs");
const { GetObjectCommand, NoSuchKey, S3, paginateListObjectsV2 } = require("@aws-sdk/client-s3");
const { Upload } = require("@aws-sdk/lib-storage");
const { getSignedUrl } = require("@aws-sdk/s3-request-presigner");

async function main(endpoint, big) {
  const Bucket = "javascript-job";
  const Key = "dir/ä space+plus";
  const credentials = { accessKeyId: process.env.AWS_ACCESS_KEY_ID, secretAccessKey: process.env.AWS_SECRET_ACCESS_KEY };
  const client = new S3({ endpoint, region: "us-east-1", credentials, forcePathStyle: true });

  await client.createBucket({ Bucket });
  await client.putObject({ Bucket, Key, Body: "hello, store", Metadata: { colour: "blue" } });
  const range = await client.getObject({ Bucket, Key, Range: "bytes=7-11" });
  assert.deepEqual([await range.Body.transformToString(), range.Metadata], ["store", { colour: "blue" }]);

  const uploaded = await new Upload({ client, params: { Bucket, Key: "big", Body: fs.createReadStream(big) } }).done();
  assert.match(uploaded.ETag, /-\d+"$/);
  const back = await client.getObject({ Bucket, Key: "big" });
  assert(fs.readFileSync(big).equals(await back.Body.transformToByteArray()), "the download differs from the upload");

  const pages = [];
  for await (const page of paginateListObjectsV2({ client, pageSize: 1 }, { Bucket })) {
    pages.push(page.Contents.map((object) => object.Key));
  }
  assert.deepEqual(pages, [["big"], [Key]]);

  const linked = await fetch(await getSignedUrl(client, new GetObjectCommand({ Bucket, Key })));
  assert.equal(await linked.text(), "hello, store");

  await assert.rejects(client.getObject({ Bucket, Key: "missing" }), NoSuchKey);

  await client.deleteObjects({ Bucket, Delete: { Objects: [{ Key: "big" }, { Key }] } });
  await client.deleteBucket({ Bucket });
}

main(...process.argv.slice(2));
