#include <algorithm>
#include <string>
#include <utility>

#include "agency/signing/claim.h"
#include "platform/base/check.h"
#include "test/fuzz/fuzz.h"

// Signed requests: the first line is the target, the rest the body, read as JSON and as a form.
// What is read is bounded, its text stands for it alone, and reading what was written gives the
// same again.

namespace chepiao::fuzz {
namespace {

// Nested values are JSON in its one spelling: read again, they stay as they are.
void check_value(std::string const& value) {
  if (!value.starts_with('{') && !value.starts_with('[')) {
    return;
  }
  if (auto const once = signing::read_json("{\"v\":" + value + "}")) {  // a text may begin so, too
    CHECK(signing::read_json("{\"v\":" + once->at("v") + "}").value() == *once);
  }
}

void check_claim(signing::claim const& claim) {
  CHECK(claim.given.size() <= signing::kParametersMax);
  for (auto const& [name, value] : claim.given) {
    CHECK(!name.empty() && name.size() <= signing::kNameMax);
    CHECK(!signing::hides_parameter(value));
    check_value(value);
  }
  auto const text = signing::string_to_sign(claim.given);
  auto const marks = std::ranges::count_if(
      claim.given, [](auto const& each) { return each.first != "sign" && !each.second.empty(); });
  auto found = std::ptrdiff_t{text.empty() ? 0 : 1};
  for (auto at = text.find('&'); at != std::string::npos; at = text.find('&', at + 1)) {
    auto const rest = std::string_view{text}.substr(at);
    found +=
        signing::hides_parameter(rest.substr(0, std::min(rest.find('&', 1), rest.size()))) ? 1 : 0;
  }
  CHECK(found == marks);
  auto const owner =
      signing::credential{.username = claim.key, .secret = "secret", .weakest = signing::tier::md5};
  static_cast<void>(signing::find_fault(claim, &owner, seconds{300}, instant{}));
}

}  // namespace

void try_input(std::string_view input) {
  auto const line_end = std::min(input.find('\n'), input.size());
  auto const body = input.substr(std::min(line_end + 1, input.size()));
  for (auto const* type : {"application/json", "application/x-www-form-urlencoded"}) {
    auto const headers = signing::header_list{{"content-type", type}};
    auto const claim = signing::read_claim({.method = "POST",
                                            .target = input.substr(0, line_end),
                                            .headers = headers,
                                            .body = body,
                                            .peer = "::1"});
    if (claim) {
      check_claim(*claim);
    }
  }
}

}  // namespace chepiao::fuzz
