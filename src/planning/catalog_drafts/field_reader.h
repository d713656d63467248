#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "platform/base/service_day.h"

namespace chepiao {

// Reads the fields of a JSON object as a form or a grid sends them: null and "" mean absent, and a
// number may be a text. Every refusal is invalid_field, with its cause and the field's path. The
// object must outlive the reader.
class field_reader {
 public:
  static constexpr auto kTextBytesMax = std::size_t{256};

  // `path`: where the object stands in the body, such as "stops[2]".
  explicit field_reader(boost::json::object const& object, std::string path = {})
      : object_{&object}, path_{std::move(path)} {}

  // The causes continue a sentence that starts with the field's path.
  [[nodiscard]] draft_refusal fail(std::string_view name,
                                   std::string_view en,
                                   std::string_view zh) const;
  draft_result<void> only(std::initializer_list<std::string_view> known) const;

  boost::json::object const& object() const { return *object_; }
  boost::json::value const* find(std::string_view name) const;  // null when absent
  bool has(std::string_view name) const { return find(name) != nullptr; }

  // One line, without white space at its ends. Empty when absent.
  draft_result<std::string> text(std::string_view name,
                                 std::size_t bytes_max = kTextBytesMax) const;
  draft_result<std::string> required_text(std::string_view name,
                                          std::size_t bytes_max = kTextBytesMax) const;
  // Absent is an error, unless there is `otherwise`.
  draft_result<std::int64_t> number(std::string_view name,
                                    std::int64_t min,
                                    std::int64_t max,
                                    std::optional<std::int64_t> otherwise = {}) const;
  draft_result<std::optional<double>> decimal(std::string_view name, double min, double max) const;
  draft_result<bool> flag(std::string_view name, bool otherwise) const;
  draft_result<std::optional<service_day>> day(std::string_view name) const;
  // "08:05", "26:40:30"
  draft_result<std::optional<std::int32_t>> time_s(std::string_view name) const;
  draft_result<std::string> zone(std::string_view name) const;  // an IANA name; empty when absent

  // An absent list is empty.
  draft_result<std::vector<std::string>> texts(std::string_view name,
                                               std::size_t min,
                                               std::size_t max) const;
  draft_result<std::vector<service_day>> days(std::string_view name, std::size_t max) const;
  draft_result<std::vector<std::int64_t>> numbers(std::string_view name,
                                                  std::int64_t min,
                                                  std::int64_t max) const;
  draft_result<std::vector<field_reader>> objects(std::string_view name,
                                                  std::size_t min,
                                                  std::size_t max) const;
  draft_result<field_reader> nested(std::string_view name) const;

 private:
  std::string path_of(std::string_view name) const;
  draft_result<boost::json::array const*> list(std::string_view name,
                                               std::size_t min,
                                               std::size_t max) const;
  template <typename Item, typename Read>
  draft_result<std::vector<Item>> items(std::string_view name,
                                        std::size_t min,
                                        std::size_t max,
                                        Read) const;

  boost::json::object const* object_;
  std::string path_;
};

// The forms in which entities are written, and read again once they have been checked.
boost::json::value text_or_null(std::string_view);
boost::json::array texts_json(std::vector<std::string> const&);
std::string clock_time_text(std::int32_t seconds_of_day);                // "08:05"
std::string text_in(boost::json::object const&, std::string_view name);  // null: empty
std::vector<std::string> texts_in(boost::json::object const&, std::string_view name);

}  // namespace chepiao
