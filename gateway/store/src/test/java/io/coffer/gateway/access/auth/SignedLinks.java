package io.coffer.gateway.access.auth;

import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** Makes presigned URLs, as clients do. */
public final class SignedLinks {
    private SignedLinks() {}

    /** The query of a link that carries its signature; every header given must be sent with it. */
    public static QueryParameters presign(RequestSigner signer, Request request, long expirySeconds, long nowMillis) {
        String time = SignatureTime.isoBasic(nowMillis);
        TreeSet<String> names = new TreeSet<>();
        request.headers().forEach(line -> names.add(line.name().toLowerCase(Locale.ROOT)));
        List<String> signed = List.copyOf(names);
        List<QueryParameters.Parameter> parameters =
                new ArrayList<>(request.query().list());
        parameters.add(new QueryParameters.Parameter("X-Amz-Algorithm", V4Claim.ALGORITHM));
        parameters.add(new QueryParameters.Parameter("X-Amz-Credential", signer.credential(time)));
        parameters.add(new QueryParameters.Parameter("X-Amz-Date", time));
        parameters.add(new QueryParameters.Parameter("X-Amz-Expires", Long.toString(expirySeconds)));
        parameters.add(new QueryParameters.Parameter("X-Amz-SignedHeaders", String.join(";", signed)));
        Request complete = request.withQuery(new QueryParameters(parameters));
        String sha256 = request.headers().first(PayloadDeclaration.HEADER);
        String signature =
                signer.signature(complete, signed, sha256 == null ? PayloadDeclaration.UNSIGNED : sha256, time);
        parameters.add(new QueryParameters.Parameter(CanonicalRequest.SIGNATURE_PARAMETER, signature));
        return new QueryParameters(parameters);
    }
}
