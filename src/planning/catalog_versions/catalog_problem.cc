#include "planning/catalog_versions/catalog_problem.h"

#include <utility>

#include "platform/text/utf8.h"

namespace chepiao {
namespace {

// Messages begin with "FILE:7:", "FILE: line 7" or "FILE, line 7".
std::string line_field(std::string_view message) {
  auto const after_name = message.find_first_of(":,");
  if (after_name == std::string_view::npos) {
    return {};
  }
  message.remove_prefix(after_name + 1);
  if (constexpr auto kWord = std::string_view{" line "}; message.starts_with(kWord)) {
    message.remove_prefix(kWord.size());
  }
  auto const digits = message.substr(0, message.find_first_not_of("0123456789"));
  return digits.empty() ? std::string{} : "line " + std::string{digits};
}

}  // namespace

bool is_currency_refusal(refusal const& why) {
  return why == refusal{refusal_code::invalid_field, "currency"};
}

catalog_problem currency_problem() {
  return {.part = "timetable",
          .field = "currency",
          .code = "currency_in_use",
          .message = "the currency cannot change while tickets, deposits or balances exist"};
}

catalog_problem problem_in_text(std::string part, std::string code, std::string_view message) {
  return {.part = std::move(part),
          .field = line_field(message),
          .code = std::move(code),
          .message = repaired_utf8(message)};
}

}  // namespace chepiao
