#pragma once

#include <string>
#include <string_view>

#include "catalog/timetable/formations.h"

namespace chepiao {

class toml_reader;

// Reads the format of docs/reference/timetable-format.md, formations. Every method throws
// unusable_feed "bad_formations".
class formation_reader {
 public:
  // `name` is what errors call the text.
  explicit formation_reader(std::string name) : name_{std::move(name)} {}

  formation_catalog read(std::string_view toml);

 private:
  void read_class(toml_reader const&);
  void read_coach(toml_reader const&);
  formation_catalog::block read_block(toml_reader const&) const;
  void read_formation(toml_reader const&);
  void read_rule(toml_reader const&);

  std::string name_;
  formation_catalog made_;
};

}  // namespace chepiao
