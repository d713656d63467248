#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <mutex>
#include <type_traits>
#include <utility>
#include <vector>

namespace chepiao {

// A growing array whose elements never move: growth costs one chunk, not a copy of everything.
// freeze() gives a copy-on-write view for other threads.
template <typename T, std::size_t kChunk = 1024, bool kCanFreeze = std::is_trivially_copyable_v<T>>
class chunked {
  using chunk = std::array<T, kChunk>;
  // Points to the live chunk until the array is about to change it, and to a copy from then on.
  struct frozen_chunk {
    std::mutex mutex;
    std::shared_ptr<chunk const> rows;
  };

 public:
  // The elements as they were at freeze(). May outlive the array.
  class frozen {
   public:
    std::size_t size() const { return size_; }

    // Reads elements. It locks the chunk of the last one, which may block the array's owner: do not
    // keep it during I/O.
    class cursor {
     public:
      explicit cursor(frozen const& from) : from_{from} {}
      // Valid until the next call.
      T const& operator[](std::size_t i) {
        if (rows_ == nullptr || i / kChunk != number_) {
          number_ = i / kChunk;
          lock_ = {};
          lock_ = std::unique_lock{from_.chunks_[number_]->mutex};
          rows_ = from_.chunks_[number_]->rows.get();
        }
        return (*rows_)[i % kChunk];
      }

     private:
      frozen const& from_;
      std::unique_lock<std::mutex> lock_;
      std::size_t number_ = 0;
      chunk const* rows_ = nullptr;
    };

   private:
    friend chunked;
    std::vector<std::shared_ptr<frozen_chunk>> chunks_;
    std::size_t size_ = 0;
  };

  chunked() = default;
  chunked(chunked&&) noexcept = default;
  chunked& operator=(chunked&&) noexcept = default;

  std::size_t size() const { return size_; }
  T& operator[](std::size_t i) {
    auto& in = chunks_[i / kChunk];
    if constexpr (kCanFreeze) {
      if (in.view != nullptr) [[unlikely]] {
        detach_view(in);
      }
    }
    return (*in.rows)[i % kChunk];
  }
  T const& operator[](std::size_t i) const { return (*chunks_[i / kChunk].rows)[i % kChunk]; }

  void push_back(T value) {
    if (size_ == chunks_.size() * kChunk) {
      chunks_.push_back({.rows = std::make_shared<chunk>(), .view = {}});
    }
    (*this)[size_++] = std::move(value);
  }

  // Costs a pointer for each chunk. Earlier references must not be written through afterwards.
  frozen freeze() const {
    static_assert(kCanFreeze);
    auto out = frozen{};
    out.size_ = size_;
    out.chunks_.reserve(chunks_.size());
    for (auto const& each : chunks_) {
      if (each.view == nullptr) {
        each.view = std::make_shared<frozen_chunk>();
        each.view->rows = each.rows;
      }
      out.chunks_.push_back(each.view);
    }
    return out;
  }

 private:
  struct live_chunk {
    std::shared_ptr<chunk> rows;
    mutable std::shared_ptr<frozen_chunk> view;  // null: changed since the last freeze()
  };

  [[gnu::noinline]] static void detach_view(live_chunk& from) {
    auto const view = std::exchange(from.view, nullptr);
    auto copy = view.use_count() > 1 ? std::make_shared<chunk>(*from.rows) : nullptr;
    // Also without a reader: the lock orders the reads of past ones before the change.
    auto const lock = std::scoped_lock{view->mutex};
    view->rows = std::move(copy);
  }

  std::vector<live_chunk> chunks_;
  std::size_t size_ = 0;
};

}  // namespace chepiao
