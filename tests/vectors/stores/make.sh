#!/bin/sh
# Writes the stores of this folder anew: ./make.sh KEYTOOL_OF_JAVA_8 KEYTOOL_OF_JAVA_17
# Their keys protect nothing. All are valid for a hundred years.
set -eu
java8=$1 java17=$2
cd "$(dirname "$0")"
rm -f ./*.jks ./*.p12 ./*.pem
export LC_ALL=C.UTF-8

# A root, and a certificate of version 1 that it has signed. The other root has the same name.
curve="-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
for root in other-root root; do
    openssl req -x509 $curve -subj /CN=root -days 36500 -keyout root.key -out $root.pem
done
openssl req $curve -subj /CN=localhost -keyout own.key |
    openssl x509 -req -CA root.pem -CAkey root.key -days 36500 -out own.crt
cat own.crt own.key >version-1.pem
encrypt() { cat own.crt && openssl pkcs8 -topk8 -in own.key -passout pass:secret "$@"; }
encrypt -v2 aes256 >aes.pem
encrypt -v2 des3 >des3.pem
encrypt -v1 PBE-SHA1-3DES >pbes1.pem
legacy="-provider legacy -provider default"
encrypt $legacy -v1 PBE-SHA1-RC2-128 >pbe-sha1-rc2.pem
encrypt $legacy -v1 PBE-SHA1-RC4-128 >pbe-sha1-rc4.pem
encrypt $legacy -v1 PBE-MD5-DES >pbe-md5-des.pem
openssl x509 -in root.pem -addtrust clientAuth -out trusted-root.pem
pack() { openssl pkcs12 -export -in own.crt -inkey own.key -certfile root.pem "$@"; }
pack -passout pass:secret -out openssl.p12
pack -passout pass:secret -legacy -out openssl-legacy.p12
pack -passout pass: -out openssl-open.p12
openssl pkcs12 -export -nokeys -in root.pem -passout pass:secret -out openssl-trust.p12

# Algorithms that only Java verifies.
openssl req -x509 $curve -subj /CN=root -days 36500 -keyout root.key -out ecdsa-sha512-root.pem
openssl req -x509 $curve -subj /CN=localhost -days 36500 -CA ecdsa-sha512-root.pem -CAkey root.key \
    -sha512 -keyout - >ecdsa-sha512.pem
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-521 -nodes -subj /CN=p521 -days 36500 \
    -keyout root.key -out p521-root.pem
rm root.key own.key own.crt

# Certificates that have signed themselves, as in ZooKeeper's guide.
new="-genkeypair -alias zk -dname CN=localhost -validity 36500"
secret="-storepass secret -keypass secret"
trust="-importcert -noprompt -alias root -file root.pem -storepass secret"
"$java8" $new -keyalg RSA $secret -keystore java8.jks
"$java8" $new -keyalg EC $secret -storetype PKCS12 -keystore java8.p12
"$java8" $new -keyalg DSA $secret -keystore java8-dsa.jks
"$java8" $new -keyalg EC -storepass secret -keypass another -keystore java8-keypass.jks
"$java8" $trust -keystore java8-trust.jks
"$java17" $new -keyalg RSA $secret -keystore java17-pkcs12.jks
"$java17" $new -keyalg EC $secret -keystore java17.p12
"$java17" $new -keyalg EC -storepass größe密碼 -keypass größe密碼 -storetype JKS -keystore java17.jks
"$java17" $trust -keystore java17-trust.p12
for store in java8.jks java17.p12; do
    "$java17" -exportcert -alias zk -storepass secret -keystore $store |
        "$java8" -importcert -noprompt -alias $store -storepass secret -keystore members.jks
done
