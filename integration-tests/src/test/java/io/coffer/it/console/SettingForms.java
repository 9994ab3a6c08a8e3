package io.coffer.it.console;

import io.coffer.it.console.RevisionsIT.Form;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The forms of a bucket's settings, for {@link RevisionsIT}.
 *
 * @param editor opens the setting with a title, and types a document
 */
record SettingForms(BiConsumer<String, String> editor) {
    private static final String BUCKET_POLICY =
            "{'Statement':[{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::docs/%s'}]}";
    static final String TAGS = "<Tagging><TagSet><Tag><Key>%s</Key><Value/></Tag></TagSet></Tagging>";

    /** @param arn an event target that gets no test event */
    List<Form> all(String arn) {
        return List.of(
                setting("Tags", "docs?tagging", "{'TagSet':[{'Key':'mine','Value':''}]}", TAGS.formatted("theirs")),
                setting(
                        "Bucket policy",
                        "docs?policy",
                        BUCKET_POLICY.formatted("mine"),
                        BUCKET_POLICY.formatted("theirs")),
                setting(
                        "Lifecycle",
                        "docs?lifecycle",
                        "{'Rules':[{'ID':'mine','Status':'Enabled','Filter':{},'Expiration':{'Days':9}}]}",
                        "<LifecycleConfiguration><Rule><ID>theirs</ID><Filter/><Status>Enabled</Status><Expiration><Days>9</Days></Expiration></Rule></LifecycleConfiguration>"),
                setting(
                        "CORS",
                        "docs?cors",
                        "{'CORSRules':[{'AllowedMethods':['GET'],'AllowedOrigins':['https://mine.test']}]}",
                        "<CORSConfiguration><CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>https://theirs.test</AllowedOrigin></CORSRule></CORSConfiguration>"),
                setting(
                        "Website",
                        "docs?website",
                        "{'IndexDocument':{'Suffix':'mine'}}",
                        "<WebsiteConfiguration><IndexDocument><Suffix>theirs</Suffix></IndexDocument></WebsiteConfiguration>"),
                setting(
                        "Access logs",
                        "docs?logging",
                        "{'LoggingEnabled':{'TargetBucket':'logs','TargetPrefix':'mine'}}",
                        "<BucketLoggingStatus><LoggingEnabled><TargetBucket>logs</TargetBucket><TargetPrefix>theirs</TargetPrefix></LoggingEnabled></BucketLoggingStatus>"),
                setting(
                        "Notifications",
                        "plain?notification",
                        "{'QueueConfigurations':[{'Id':'mine','QueueArn':'" + arn
                                + "','Events':['s3:ObjectCreated:*']}]}",
                        "<NotificationConfiguration><QueueConfiguration><Id>theirs</Id><Queue>" + arn
                                + "</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>"),
                new Form(
                        "/buckets/docs/settings",
                        () -> editor.accept(
                                "Inventories",
                                "{'InventoryConfigurationList':[{'Id':'mine','IsEnabled':false,'Destination':{'S3BucketDestination':{'Format':'CSV','Bucket':'arn:aws:s3:::logs'}},'Schedule':{'Frequency':'Daily'},'IncludedObjectVersions':'All'}]}"),
                        "PUT /docs?inventory&id=theirs <InventoryConfiguration><Id>theirs</Id><IsEnabled>false</IsEnabled><Destination><S3BucketDestination><Format>CSV</Format><Bucket>arn:aws:s3:::logs</Bucket></S3BucketDestination></Destination><Schedule><Frequency>Daily</Frequency></Schedule><IncludedObjectVersions>All</IncludedObjectVersions></InventoryConfiguration>",
                        "/docs?inventory"),
                choice(
                        "Default storage class",
                        "plain?default-storage-class",
                        "{'DefaultStorageClass':'%s'}",
                        "<DefaultStorageClassConfiguration><DefaultStorageClass>%s</DefaultStorageClass></DefaultStorageClassConfiguration>",
                        "ONEZONE_IA",
                        "STANDARD_IA"),
                choice(
                        "Object ownership",
                        "plain?ownershipControls",
                        "{'Rules':[{'ObjectOwnership':'%s'}]}",
                        "<OwnershipControls><Rule><ObjectOwnership>%s</ObjectOwnership></Rule></OwnershipControls>",
                        "ObjectWriter",
                        "BucketOwnerPreferred"),
                choice(
                        "Versioning",
                        "plain?versioning",
                        "{'Status':'%s'}",
                        "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>",
                        "Suspended",
                        "Enabled"),
                choice(
                        "Object Lock",
                        "copy?object-lock",
                        "{'ObjectLockEnabled':'Enabled','Rule':{'DefaultRetention':{'Mode':'GOVERNANCE','Days':%s}}}",
                        "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention><Mode>GOVERNANCE</Mode><Days>%s</Days></DefaultRetention></Rule></ObjectLockConfiguration>",
                        "17",
                        "29"),
                choice(
                        "Encryption",
                        "plain?encryption",
                        "{'Rules':[{'ApplyServerSideEncryptionByDefault':{'SSEAlgorithm':'%s'}}]}",
                        "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>%s</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>",
                        "AES256",
                        "aws:kms"),
                choice(
                        "Public-access block",
                        "plain?publicAccessBlock",
                        "{'%s':true}",
                        "<PublicAccessBlockConfiguration><%1$s>true</%1$s></PublicAccessBlockConfiguration>",
                        "IgnorePublicAcls",
                        "BlockPublicPolicy"));
    }

    private Form setting(String title, String target, String mine, String theirs) {
        return new Form(
                settingsOf(target), () -> editor.accept(title, mine), "PUT /" + target + " " + theirs, "/" + target);
    }

    /** A setting whose two versions differ in one word. */
    private Form choice(String title, String target, String json, String xml, String theirs, String mine) {
        Form form = setting(title, target, json.formatted(mine), xml.formatted(theirs));
        return new Form(form.address(), form.fill(), form.colleague(), form.read(), theirs, mine);
    }

    private static String settingsOf(String target) {
        return "/buckets/" + target.replaceFirst("\\?.*", "/settings");
    }
}
