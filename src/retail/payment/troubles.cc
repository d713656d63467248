#include "retail/payment/troubles.h"

#include <cstddef>

#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao::payment {
namespace {

constexpr auto kSaidMax = std::size_t{300};

std::string_view text_of(outbound::no_answer why) {
  using enum outbound::no_answer;
  switch (why) {
    case not_allowed:
      return "the address of the provider is not allowed";
    case too_many:
      return "too many calls are waiting";
    case unreachable:
      return "the provider cannot be reached";
    case timed_out:
      return "the provider did not answer in time";
    case too_long:
      return "the provider's answer is too long";
    case stopping:
      return "stopping";
  }
  return "no answer";
}

}  // namespace

std::unexpected<trouble> silence(std::string_view said) {
  return std::unexpected{
      trouble{trouble::kind::silence, blank_controls(utf8_prefix(said, kSaidMax))}};
}

std::unexpected<trouble> refusal_of(std::string_view said) {
  return std::unexpected{
      trouble{trouble::kind::refusal, blank_controls(utf8_prefix(said, kSaidMax))}};
}

std::unexpected<trouble> silence(outbound::no_answer why) {
  return silence(text_of(why));
}

std::optional<currency> currency_of(std::string_view code) {
  auto out = currency{};
  if (code.size() != out.code.size()) {
    return std::nullopt;
  }
  for (auto i = std::size_t{0}; i < code.size(); ++i) {
    auto const upper = code[i] >= 'a' && code[i] <= 'z' ? static_cast<char>(code[i] - 32) : code[i];
    if (upper < 'A' || upper > 'Z') {
      return std::nullopt;
    }
    out.code[i] = upper;
  }
  return out;
}

std::unexpected<trouble> stuck_refund(std::string_view said) {
  auto out = refusal_of(said);
  out.error().is_at_provider = true;
  return out;
}

std::unexpected<trouble> number_taken(std::string_view said) {
  auto out = failed_lookup(refusal_of(said));
  out.error().is_number_taken = true;
  return out;
}

std::unexpected<trouble> failed_lookup(std::unexpected<trouble> why) {
  why.error().is_of_lookup = true;
  return why;
}

}  // namespace chepiao::payment
