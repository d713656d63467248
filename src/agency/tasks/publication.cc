#include "agency/tasks/publication.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

namespace chepiao::bureau {
namespace {

void append_sorted(std::string& out, boost::json::value const& value);

void append_sorted(std::string& out, boost::json::object const& members) {
  auto sorted = std::vector<boost::json::key_value_pair const*>{};
  for (auto const& one : members) {
    sorted.push_back(&one);
  }
  std::ranges::sort(sorted, {}, [](auto const* one) { return one->key(); });
  out += '{';
  for (auto const* one : sorted) {
    out += boost::json::serialize(one->key());
    out += ':';
    append_sorted(out, one->value());
    out += ',';
  }
  out += '}';
}

void append_sorted(std::string& out, boost::json::value const& value) {
  if (auto const* members = value.if_object()) {
    append_sorted(out, *members);
  } else if (auto const* items = value.if_array()) {
    out += '[';
    for (auto const& item : *items) {
      append_sorted(out, item);
      out += ',';
    }
    out += ']';
  } else {
    out += boost::json::serialize(value);
  }
}

result<void> append_sorted_text(std::string& out, std::string_view given) {
  auto failed = boost::system::error_code{};
  auto const parsed = boost::json::parse(given, failed);
  if (failed || !parsed.is_object()) {
    return refuse(refusal_code::invalid_field, "params");
  }
  append_sorted(out, parsed);
  return {};
}

}  // namespace

digest128 request_digest(account_id user, std::string_view request_id) {
  return first_half(sha256{}
                        .update(fmt::format("{:016x} ", std::to_underlying(user)))
                        .update(request_id)
                        .finish());
}

result<digest128> fingerprint_of(digest256 const& secret, publication const& p) {
  auto text = std::string{};
  TRY(append_sorted_text(
      text, p.identifying_parameters.empty() ? p.parameters : p.identifying_parameters));
  if (!p.choices.empty()) {
    TRY(append_sorted_text(text, p.choices));
  }
  auto out = byte_writer{};
  out.put(p.wish.type);
  out.put_text(text);
  return first_half(hmac_sha256(secret, out.bytes()));
}

}  // namespace chepiao::bureau
