package io.minos.node;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;

/** RSA keys of 2048 bits that keep no secret. A search for random primes takes a test's JVM many seconds. */
public final class FixedRsaKeys {
    /** The distances from 2^1024 down to the nearest primes. */
    private static final int[] PRIME_OFFSETS = {105, 179, 1397};

    private FixedRsaKeys() {}

    /** Returns the key with the number 1 or 2. */
    public static KeyPair pair(int number) throws GeneralSecurityException {
        BigInteger p = prime(0);
        BigInteger q = prime(number);
        BigInteger pOrder = p.subtract(BigInteger.ONE);
        BigInteger qOrder = q.subtract(BigInteger.ONE);
        BigInteger e = RSAKeyGenParameterSpec.F4;
        BigInteger d = e.modInverse(pOrder.multiply(qOrder));
        KeyFactory keys = KeyFactory.getInstance("RSA");
        return new KeyPair(
                keys.generatePublic(new RSAPublicKeySpec(p.multiply(q), e)),
                keys.generatePrivate(new RSAPrivateCrtKeySpec(
                        p.multiply(q), e, d, p, q, d.mod(pOrder), d.mod(qOrder), q.modInverse(p))));
    }

    private static BigInteger prime(int index) {
        return BigInteger.TWO.pow(1024).subtract(BigInteger.valueOf(PRIME_OFFSETS[index]));
    }
}
