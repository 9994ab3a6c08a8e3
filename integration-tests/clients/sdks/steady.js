// The steady load of StockSdksIT with the AWS SDK for JavaScript and its defaults. SteadyClients describes the output. The argument is the endpoint.
const { setTimeout: sleep } = require("node:timers/promises");
const { GetObjectCommand, PutObjectCommand, S3Client } = require("@aws-sdk/client-s3");

const sizes = [1000, 300_000, 1_100_000];
const s3 = new S3Client({ endpoint: process.argv[2], forcePathStyle: true });
let ended = false;

async function put(Key, content) {
  await s3.send(new PutObjectCommand({ Bucket: "steady", Key, Body: content }));
  return "put";
}

async function get(Key, content) {
  const { Body } = await s3.send(new GetObjectCommand({ Bucket: "steady", Key }));
  let bytes;
  try {
    bytes = await Body.transformToByteArray();
  } catch (failure) {
    if (failure.code === "ECONNRESET") return "cut";
    throw failure;
  }
  if (!content.equals(bytes)) throw new Error("wrong bytes");
  return "got";
}

async function work(worker) {
  for (let number = 0; !ended; number++) {
    const size = sizes[number % sizes.length];
    const key = `javascript-${worker}-${number}-${size}`;
    for (const call of [put, get]) {
      const begun = performance.now();
      try {
        const outcome = await call(key, Buffer.alloc(size, key));
        console.log(outcome, key, (performance.now() - begun).toFixed());
      } catch (failure) {
        console.log("error", key, `${call.name}: ${failure}`);
        break;
      }
    }
    await sleep(1000);
  }
}

process.stdin.on("end", () => (ended = true)).resume();
Promise.all([0, 1, 2].map(work)).then(() => s3.destroy());
