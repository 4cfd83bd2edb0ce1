import java.io.RandomAccessFile;

/**
 * Keeps a file open until the process is ended, without letting others replace it. It reads as a virus scanner does, or
 * with the further argument "rw" writes as a host does.
 */
public class Hold {
    public static void main(String[] args) throws Exception {
        try (RandomAccessFile file = new RandomAccessFile(args[0], args.length > 1 ? args[1] : "r")) {
            System.out.println("open");
            Thread.currentThread().join();
        }
    }
}
