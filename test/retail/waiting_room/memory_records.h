#pragma once

#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "retail/waiting_room/hall_records.h"

namespace chepiao::test {

// Records in memory, on a disk that may be full. One thread.
class memory_records final : public hall_records {
 public:
  void append(sale_id sale, std::uint32_t page, std::string_view text) override {
    if (is_full) {
      throw std::runtime_error{"the disk is full"};
    }
    auto& all = pages_[sale];
    if (page != all.size() + 1) {
      throw std::logic_error{"a page out of order"};
    }
    all.emplace_back(text);
  }
  std::vector<sale_id> sales() const override {
    auto out = std::vector<sale_id>{};
    for (auto const& [id, pages] : pages_) {
      out.push_back(id);
    }
    return out;
  }
  std::string read_after(sale_id sale, std::uint32_t& page, std::size_t bytes_max) const override {
    auto out = std::string{};
    for (auto text = read(sale, page + 1); !text.empty() && out.size() < bytes_max;
         text = read(sale, page + 1)) {
      out += text;
      ++page;
    }
    return out;
  }
  std::string read(sale_id sale, std::uint32_t page) const override {
    auto const found = pages_.find(sale);
    return found != pages_.end() && page >= 1 && page <= found->second.size()
               ? found->second[page - 1]
               : std::string{};
  }
  std::string whole(sale_id sale) const {
    auto page = std::uint32_t{0};
    return read_after(sale, page, ~std::size_t{0});
  }

  bool is_full = false;

 private:
  std::map<sale_id, std::vector<std::string>> pages_;
};

}  // namespace chepiao::test
