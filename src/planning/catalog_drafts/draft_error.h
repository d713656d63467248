#pragma once

#include <expected>
#include <string>
#include <utility>

#include <boost/json/object.hpp>

#include "platform/base/result.h"

namespace chepiao {

// A refused request about a draft, with its cause in English and Chinese. Nothing was changed.
struct draft_error {
  draft_error(refusal const& refused)
      : why{refused}, cause_en{row_of(why.code).text_en}, cause_zh{row_of(why.code).text_zh} {}
  draft_error(refusal refused, std::string en, std::string zh)
      : why{std::move(refused)}, cause_en{std::move(en)}, cause_zh{std::move(zh)} {}

  // `code`, `detail`, `detail_zh`, `field` if there is one, and the members of `details`.
  boost::json::object json() const {
    auto out = details;
    out["code"] = row_of(why.code).wire_code;
    out["detail"] = cause_en;
    out["detail_zh"] = cause_zh;
    if (!why.field.empty()) {
      out["field"] = why.field;
    }
    return out;
  }

  refusal why;
  std::string cause_en;
  std::string cause_zh;
  boost::json::object details;
};

// Not an alias, because the standard library of gcc 12 lets a std::expected be dropped silently.
template <typename Value>
struct [[nodiscard]] draft_result : std::expected<Value, draft_error> {
  using std::expected<Value, draft_error>::expected;
};

using draft_refusal = std::unexpected<draft_error>;

[[nodiscard]] inline draft_refusal reject(refusal why, std::string en, std::string zh) {
  return draft_refusal{std::in_place, std::move(why), std::move(en), std::move(zh)};
}

[[nodiscard]] inline draft_refusal reject_field(std::string field, std::string en, std::string zh) {
  return reject({refusal_code::invalid_field, std::move(field)}, std::move(en), std::move(zh));
}

}  // namespace chepiao
