// The ordinary calls of the AWS SDK for Go. The arguments are the endpoint and a file that is large enough for parts.
package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"os"
	"reflect"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/feature/s3/manager"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

func expect(what string, found, wanted any) {
	if !reflect.DeepEqual(found, wanted) {
		log.Fatalf("%s: expected %v, got %v", what, wanted, found)
	}
}

func main() {
	ctx, content := context.Background(), must(os.ReadFile(os.Args[2]))
	bucket, key, big := aws.String("go-job"), aws.String("dir/ä space+plus"), aws.String("big")
	client := s3.New(s3.Options{
		EndpointResolver: s3.EndpointResolverFromURL(os.Args[1]),
		Region:           "us-east-1",
		Credentials:      credentials.NewStaticCredentialsProvider(os.Getenv("AWS_ACCESS_KEY_ID"), os.Getenv("AWS_SECRET_ACCESS_KEY"), ""),
		UsePathStyle:     true,
	})

	must(client.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: bucket}))
	metadata := map[string]string{"colour": "blue"}
	must(client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: key, Body: strings.NewReader("hello, store"), Metadata: metadata}))
	ranged := must(client.GetObject(ctx, &s3.GetObjectInput{Bucket: bucket, Key: key, Range: aws.String("bytes=7-11")}))
	expect("the range", string(must(io.ReadAll(ranged.Body))), "store")
	expect("the metadata", ranged.Metadata, metadata)

	uploaded := must(manager.NewUploader(client).Upload(ctx, &s3.PutObjectInput{Bucket: bucket, Key: big, Body: bytes.NewReader(content)}))
	expect("the ETag counts parts", strings.Contains(*uploaded.ETag, "-"), true)
	back := manager.NewWriteAtBuffer(make([]byte, 0, len(content)))
	must(manager.NewDownloader(client).Download(ctx, back, &s3.GetObjectInput{Bucket: bucket, Key: big}))
	expect("the download equals the upload", bytes.Equal(back.Bytes(), content), true)

	var keys []string
	pages := s3.NewListObjectsV2Paginator(client, &s3.ListObjectsV2Input{Bucket: bucket}, func(options *s3.ListObjectsV2PaginatorOptions) { options.Limit = 1 })
	for pages.HasMorePages() {
		keys = append(keys, *must(pages.NextPage(ctx)).Contents[0].Key)
	}
	expect("the pages", keys, []string{*big, *key})

	link := must(s3.NewPresignClient(client).PresignGetObject(ctx, &s3.GetObjectInput{Bucket: bucket, Key: key}))
	expect("the link", string(must(io.ReadAll(must(http.Get(link.URL)).Body))), "hello, store")

	var noSuchKey *types.NoSuchKey
	_, err := client.GetObject(ctx, &s3.GetObjectInput{Bucket: bucket, Key: aws.String("missing")})
	expect("the error is NoSuchKey", errors.As(err, &noSuchKey), true)

	must(client.DeleteObjects(ctx, &s3.DeleteObjectsInput{Bucket: bucket, Delete: &types.Delete{Objects: []types.ObjectIdentifier{{Key: big}, {Key: key}}}}))
	must(client.DeleteBucket(ctx, &s3.DeleteBucketInput{Bucket: bucket}))
}
