# The ordinary calls of the AWS SDK for Ruby. The arguments are the endpoint and a file that is large enough for parts.
require "aws-sdk-s3"
require "net/http"

def expect(what, found, wanted)
  abort "#{what}: expected #{wanted.inspect[0, 200]}, got #{found.inspect[0, 200]}" unless found == wanted
end

endpoint, big = ARGV
bucket = "ruby-job"
key = "dir/ä space+plus"
credentials = Aws::Credentials.new(ENV.fetch("AWS_ACCESS_KEY_ID"), ENV.fetch("AWS_SECRET_ACCESS_KEY"))
s3 = Aws::S3::Client.new(endpoint: endpoint, region: "us-east-1", credentials: credentials, force_path_style: true)

s3.create_bucket(bucket: bucket)
s3.put_object(bucket: bucket, key: key, body: "hello, store", metadata: { "colour" => "blue" })
range = s3.get_object(bucket: bucket, key: key, range: "bytes=7-11")
expect("the range", [range.body.read, range.metadata], ["store", { "colour" => "blue" }])

object = Aws::S3::Object.new(bucket, "big", client: s3)
object.upload_file(big, multipart_threshold: 8 << 20)
expect("the ETag counts parts", object.etag.include?("-"), true)
object.download_file("#{big}.ruby")
expect("the download equals the upload", FileUtils.identical?(big, "#{big}.ruby"), true)

pages = s3.list_objects_v2(bucket: bucket, max_keys: 1).map { |page| page.contents.map(&:key) }
expect("the pages", pages, [["big"], [key]])

link = Aws::S3::Presigner.new(client: s3).presigned_url(:get_object, bucket: bucket, key: key)
expect("the link", Net::HTTP.get(URI(link)), "hello, store")

begin
  s3.get_object(bucket: bucket, key: "missing")
  abort "a missing object was found"
rescue Aws::S3::Errors::NoSuchKey => e
  expect("the status", e.context.http_response.status_code, 404)
end

s3.delete_objects(bucket: bucket, delete: { objects: [{ key: "big" }, { key: key }] })
s3.delete_bucket(bucket: bucket)
