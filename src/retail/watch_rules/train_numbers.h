#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace chepiao {

// A ranked list of train numbers as a user typed them. Case, width and spaces make no difference.
// An entry may be a pattern ("G*", see fits_pattern) or name several trains ("K101/K104", "K101/4",
// "G1, G3"). A run matches by any of its numbers.
class train_numbers {
 public:
  train_numbers() = default;
  explicit train_numbers(std::span<std::string const> typed);

  bool empty() const { return entries_.empty(); }
  // The position of the first entry that matches the run; the number of entries when none does.
  std::size_t rank_of(std::span<std::string const> run_numbers) const;
  bool contains(std::span<std::string const> run_numbers) const;

 private:
  std::vector<std::vector<std::string>> entries_;  // the patterns of each
};

// Whether an entry reads as a train number, a pattern or a list of them. Any other text matches
// only a train with that very name.
bool is_train_number_entry(std::string const& typed);

}  // namespace chepiao
