#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/instant.h"

namespace chepiao {

// The fields that identify an X.509 certificate, and its validity.
struct certificate_identity {
  std::string issuer;         // RFC 2253, in UTF-8: "CN=Example CA,O=Example,C=CN"
  std::string serial;         // decimal
  std::string signature_oid;  // "1.2.840.113549.1.1.11"
  instant valid_from{};
  instant valid_until{};
};

// The certificates of a PEM file, in its order and unverified. Throws std::runtime_error if there
// is none, or if one is damaged.
std::vector<certificate_identity> read_certificates(std::string_view pem);

}  // namespace chepiao
