#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "planning/catalog_drafts/draft_error.h"

// The TOML texts of a catalog as JSON of the same shape. Dates are texts in JSON.

namespace chepiao {

// Keys are sorted. Throws unusable_feed.
boost::json::object toml_to_json(std::string_view toml);

// Writes JSON as TOML and remembers the field behind each line, so that an error from the text's
// usual reader can name it. Null members are left out. Refuses what TOML cannot hold.
class toml_writer {
 public:
  static draft_result<toml_writer> of(boost::json::object const& document);

  std::string const& text() const { return text_; }

  // Refusal: invalid_field for a reader's message, such as "rules.toml, line 7, set:
  // name is missing". Fields are named from `root` on, which is a path such as "coach[0]"; an
  // error about all of that gets the field `whole`.
  [[nodiscard]] draft_refusal reject(std::string_view message,
                                     std::string_view root = {},
                                     std::string_view whole = {}) const;

 private:
  toml_writer() = default;

  struct line {
    std::string path;
    std::vector<std::string> keys{};  // on the first line of a table
    bool is_header = false;
  };

  draft_result<void> add_table(boost::json::object const&,
                               std::string const& name,
                               std::string const& path);

  std::string text_;
  std::vector<line> lines_;
};

}  // namespace chepiao
