// The ordinary calls of the AWS SDK for C++. The arguments are the endpoint and a file that is large enough for parts.
#include <aws/core/Aws.h>
#include <aws/core/auth/AWSCredentials.h>
#include <aws/s3/S3Client.h>
#include <aws/s3/model/CompleteMultipartUploadRequest.h>
#include <aws/s3/model/CreateBucketRequest.h>
#include <aws/s3/model/CreateMultipartUploadRequest.h>
#include <aws/s3/model/DeleteBucketRequest.h>
#include <aws/s3/model/DeleteObjectsRequest.h>
#include <aws/s3/model/GetObjectRequest.h>
#include <aws/s3/model/ListObjectsV2Request.h>
#include <aws/s3/model/PutObjectRequest.h>
#include <aws/s3/model/UploadPartRequest.h>

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <sstream>

using namespace Aws::S3::Model;

namespace {

const char* const BUCKET = "cpp-job";
const char* const KEY = "dir/ä space+plus";
constexpr size_t PART_BYTES = 5 << 20;

void expect(bool holds, const std::string& failure) {
    if (!holds) {
        std::cerr << failure << std::endl;
        std::_Exit(1);
    }
}

template <typename Outcome>
auto must(Outcome outcome) {
    expect(outcome.IsSuccess(), outcome.IsSuccess() ? "" : outcome.GetError().GetExceptionName() + ": " + outcome.GetError().GetMessage());
    return outcome.GetResultWithOwnership();
}

std::string readAll(const std::istream& stream) {
    std::ostringstream text;
    text << stream.rdbuf();
    return text.str();
}

void uploadInParts(const Aws::S3::S3Client& s3, const std::string& content) {
    const auto algorithm = ChecksumAlgorithm::CRC32;
    const auto id = must(s3.CreateMultipartUpload(CreateMultipartUploadRequest().WithBucket(BUCKET).WithKey("big").WithChecksumAlgorithm(algorithm))).GetUploadId();
    CompletedMultipartUpload parts;
    int number = 0;
    for (size_t offset = 0; offset < content.size(); offset += PART_BYTES) {
        auto request = UploadPartRequest().WithBucket(BUCKET).WithKey("big").WithUploadId(id).WithPartNumber(++number).WithChecksumAlgorithm(algorithm);
        request.SetBody(std::make_shared<std::stringstream>(content.substr(offset, PART_BYTES)));
        const auto part = must(s3.UploadPart(request));
        parts.AddParts(CompletedPart().WithPartNumber(number).WithETag(part.GetETag()).WithChecksumCRC32(part.GetChecksumCRC32()));
    }
    must(s3.CompleteMultipartUpload(CompleteMultipartUploadRequest().WithBucket(BUCKET).WithKey("big").WithUploadId(id).WithMultipartUpload(parts)));
}

void run(const char* endpoint, const std::string& content) {
    Aws::Client::ClientConfigurationInitValues defaults;
    defaults.shouldDisableIMDS = true;
    Aws::S3::S3ClientConfiguration configuration(defaults);
    configuration.endpointOverride = endpoint;
    configuration.region = "us-east-1";
    configuration.useVirtualAddressing = false;
    const Aws::Auth::AWSCredentials credentials(std::getenv("AWS_ACCESS_KEY_ID"), std::getenv("AWS_SECRET_ACCESS_KEY"));
    Aws::S3::S3Client s3(credentials, std::make_shared<Aws::S3::S3EndpointProvider>(), configuration);

    must(s3.CreateBucket(CreateBucketRequest().WithBucket(BUCKET)));
    auto put = PutObjectRequest().WithBucket(BUCKET).WithKey(KEY).AddMetadata("colour", "blue");
    put.SetBody(std::make_shared<std::stringstream>("hello, store"));
    must(s3.PutObject(put));
    const auto range = must(s3.GetObject(GetObjectRequest().WithBucket(BUCKET).WithKey(KEY).WithRange("bytes=7-11")));
    expect(readAll(range.GetBody()) == "store" && range.GetMetadata() == put.GetMetadata(), "the range or its metadata are wrong");

    uploadInParts(s3, content);
    const auto back = must(s3.GetObject(GetObjectRequest().WithBucket(BUCKET).WithKey("big")));
    expect(readAll(back.GetBody()) == content, "the download differs from the upload");

    auto list = ListObjectsV2Request().WithBucket(BUCKET).WithMaxKeys(1);
    const auto first = must(s3.ListObjectsV2(list));
    const auto second = must(s3.ListObjectsV2(list.WithContinuationToken(first.GetNextContinuationToken())));
    expect(first.GetContents().at(0).GetKey() == "big" && second.GetContents().at(0).GetKey() == KEY && !second.GetIsTruncated(), "the pages are wrong");

    // The SDK's own HTTP client would encode the path of a link a second time.
    const auto link = s3.GeneratePresignedUrl(BUCKET, KEY, Aws::Http::HttpMethod::HTTP_GET, 60);
    expect(std::system(("curl -fsS '" + link + "' | grep -qx 'hello, store'").c_str()) == 0, "the link does not give the object: " + link);

    const auto missing = s3.GetObject(GetObjectRequest().WithBucket(BUCKET).WithKey("missing"));
    expect(!missing.IsSuccess() && missing.GetError().GetErrorType() == Aws::S3::S3Errors::NO_SUCH_KEY, "the error is not NoSuchKey");

    const auto both = Delete().AddObjects(ObjectIdentifier().WithKey("big")).AddObjects(ObjectIdentifier().WithKey(KEY));
    must(s3.DeleteObjects(DeleteObjectsRequest().WithBucket(BUCKET).WithDelete(both)));
    must(s3.DeleteBucket(DeleteBucketRequest().WithBucket(BUCKET)));
}

}  // namespace

int main(int count, char** arguments) {
    expect(count == 3, "usage: job ENDPOINT FILE");
    const Aws::SDKOptions options;
    Aws::InitAPI(options);
    run(arguments[1], readAll(std::ifstream(arguments[2], std::ios::binary)));
    Aws::ShutdownAPI(options);
}
